package recorded

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// incident is a recording with its ground truth, which comes from comparing
// acknowledged and consumed records.
type incident struct {
	archive     string
	partitions  int
	partition   string // the partition that lost records, if any did
	first, last int64  // the lost offsets; last is 0 if nothing was lost
	broker      string // a node that truncates or restarts
	midLife     string // a time between the topic's creation and the incident
	allCrashed  bool   // every replica crashed, so no partition can be cleared
}

var incidents = map[string]incident{
	"p01": {"stock/p01-unclean-election-stock-logs-4.1.1", 8, "orders.v1-1", 7266, 8217, "kafka-b", "2026-12-25 00:59:27", true},
	"e11": {"e11-reelected-leader-keeps-remotes-4.4.0", 1, "t-0", 1, 1, "n1", "2026-11-30 23:29:51", false},
	"e01": {"e01-append-follower-kill", 1, "t-0", 0, 0, "n3", "2026-11-30 23:01:45", false},
}

// variation is another form in which the logs of an incident could be collected.
type variation struct {
	name    string
	apply   func(*bundle)
	removes bool  // evidence is missing, so a verdict may become unknown
	partial bool  // the logs show the incident but not the start of the chain of custody
	matches bool  // a detailed recording can still be matched line by line
	base    int64 // added to every positive offset
}

func jsonText(v map[string]any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

func withLayout(layout func(logEntry) string) func(*bundle) {
	return func(b *bundle) { b.layout = layout }
}

// collected sends each node's output through a log collector. If shared is
// true, all nodes write to one file.
func collected(shared bool, wrap func(e logEntry, line string) string) func(*bundle) {
	return func(b *bundle) {
		b.layout, b.wrap = stockLayout, wrap
		b.regroup(func(_ string, e logEntry) string {
			if shared {
				return "all.txt"
			}
			return e.node + ".log"
		})
	}
}

// shifted changes the clock of a node, or of all nodes if node is "".
func shifted(node string, by time.Duration) func(*bundle) {
	return func(b *bundle) {
		b.edit(func(e *logEntry) {
			if node == "" || e.node == node {
				e.at = e.at.Add(by)
			}
		})
	}
}

func dropping(unwanted func(logEntry) bool) func(*bundle) {
	return func(b *bundle) { b.drop(unwanted) }
}

func combined(changes ...func(*bundle)) func(*bundle) {
	return func(b *bundle) {
		for _, change := range changes {
			change(b)
		}
	}
}

func logsOnly(b *bundle) { clear(b.other) }

// raised adds base to the numbers in each match of a pattern.
func raised(pattern string, base int64) func(*bundle) {
	re := regexp.MustCompile(pattern)
	return func(b *bundle) {
		b.edit(func(e *logEntry) {
			e.message = re.ReplaceAllStringFunc(e.message, func(match string) string {
				return number.ReplaceAllStringFunc(match, func(digits string) string {
					n, _ := strconv.ParseInt(digits, 10, 64)
					return strconv.FormatInt(n+base, 10)
				})
			})
		})
	}
}

// splitDumps replaces each dump of the metadata log with a part of it.
func splitDumps(at time.Time, keep func(before, after string) string) func(*bundle) {
	return func(b *bundle) {
		b.dropFiles("__cluster_metadata")
		for name, text := range b.other {
			if !strings.Contains(name, "metadata.") {
				continue
			}
			for _, m := range createTime.FindAllStringIndex(text, -1) {
				if batchTime(text[m[0]:m[1]]).After(at) {
					i := strings.LastIndex(text[:m[0]], "\n") + 1
					b.other[name] = keep(text[:i], text[i:])
					break
				}
			}
		}
	}
}

// neighbors are partitions whose names contain the name of the incident's partition.
func (in incident) neighbors() []string { return []string{"audi" + in.partition, in.partition + "-0"} }

func (in incident) variations() []variation {
	const base = 5_000_000_000
	mid, _ := time.Parse(time.DateTime, in.midLife)
	stock := withLayout(stockLayout)
	info := dropping(func(e logEntry) bool { return e.level == "DEBUG" || e.level == "TRACE" })
	midLife := dropping(func(e logEntry) bool { return e.at.Before(mid) })
	noStateChanges := dropping(func(e logEntry) bool { return strings.HasSuffix(e.logger, "logger") })
	lateDump := splitDumps(mid, func(_, after string) string { return after })
	midnight := func(b *bundle) {
		by := mid.Truncate(24 * time.Hour).Sub(mid)
		shifted("", by)(b)
		b.dropFiles("steps.jsonl", "__cluster_metadata", ".req")
		for name, text := range b.other {
			b.other[name] = createTime.ReplaceAllStringFunc(text, func(match string) string {
				return fmt.Sprint("CreateTime: ", batchTime(match).Add(by).UnixMilli())
			})
		}
	}
	rotated := func(b *bundle) {
		b.regroup(func(name string, e logEntry) string {
			if e.at.Before(mid) {
				return fmt.Sprintf("%s.%d.gz", name, 1+mid.Sub(e.at)/(20*time.Second))
			}
			return name
		})
	}
	renamed := func(b *bundle) {
		b.regroup(func(name string, _ logEntry) string { return fmt.Sprintf("%x.txt", crc32.ChecksumIEEE([]byte(name))) })
	}
	compose := collected(true, func(e logEntry, line string) string { return fmt.Sprintf("%-14s| %s", e.node, line) })
	return []variation{
		{name: "plain", matches: true, apply: combined()},
		{name: "tar", matches: true, apply: func(b *bundle) { b.archive = ".tar.gz" }},
		{name: "zip", matches: true, apply: func(b *bundle) { b.archive = ".zip" }},
		{name: "crlf", matches: true, apply: func(b *bundle) { b.wrap = func(_ logEntry, line string) string { return line + "\r" } }},
		{name: "info", apply: info},
		{name: "stock-layout", apply: stock},
		{name: "logs-only", apply: combined(stock, info, logsOnly)},
		{name: "no-text-dump", apply: func(b *bundle) { b.dropFiles("dump") }},
		{name: "renamed", matches: true, apply: renamed},
		{name: "server-log", matches: true, apply: func(b *bundle) {
			b.regroup(func(_ string, e logEntry) string { return e.node + "/server.log" })
			b.archive = ".tar.gz"
		}},
		{name: "rotated", apply: combined(stock, rotated)},
		{name: "rotated-renamed", apply: combined(stock, rotated, renamed)},
		{name: "strimzi", matches: true, apply: withLayout(func(e logEntry) string {
			return fmt.Sprintf("%s %s %s (%s) [%s]", e.at.Format(log4jTime), e.level, e.message, e.logger, e.thread)
		})},
		{name: "seconds", apply: withLayout(func(e logEntry) string {
			return fmt.Sprintf("%s %-5s [%s] %s:66 - %s", e.at.Format(time.DateTime), e.level, e.thread, e.logger, e.message)
		})},
		{name: "json", matches: true, apply: withLayout(func(e logEntry) string {
			return jsonText(map[string]any{"@timestamp": e.at, "level": e.level, "logger_name": e.logger, "thread_name": e.thread, "message": e.message})
		})},
		{name: "compose", apply: compose},
		{name: "kubectl", apply: collected(false, func(e logEntry, line string) string { return e.at.Format(time.RFC3339Nano) + " " + line })},
		{name: "journald", apply: collected(false, func(e logEntry, line string) string {
			return fmt.Sprintf("%s %s kafka-server-start.sh[812]: %s", e.at.Format(time.Stamp), e.node, line)
		})},
		{name: "docker", apply: collected(false, func(e logEntry, line string) string {
			return jsonText(map[string]any{"log": line + "\n", "stream": "stdout", "time": e.at})
		})},
		{name: "utc-5", apply: shifted("", -5*time.Hour)},
		{name: "utc+9", apply: shifted("", 9*time.Hour)},
		{name: "mixed-zones", apply: combined(stock, shifted(in.broker, 330*time.Minute))},
		{name: "mixed-zones-logs-only", apply: combined(stock, logsOnly, shifted(in.broker, -8*time.Hour))},
		{name: "clock-behind", apply: shifted(in.broker, -500*time.Millisecond)},
		{name: "clock-ahead", apply: shifted(in.broker, 500*time.Millisecond)},
		{name: "clock-far-behind", apply: shifted(in.broker, -97*time.Second)},
		{name: "midnight", matches: true, apply: midnight},
		{name: "midnight-compose", apply: combined(midnight, info, compose)},
		{name: "similar-names", matches: true, apply: func(b *bundle) {
			for name, entries := range b.logs {
				b.logs[name] = nil
				for _, e := range entries {
					b.logs[name] = append(b.logs[name], e)
					for _, neighbor := range in.neighbors() {
						if c := e; e.at.Before(mid) && strings.Contains(e.message, in.partition) && !strings.Contains(e.message, "opicId") && !strings.Contains(e.message, "topic id") {
							c.message = strings.ReplaceAll(e.message, in.partition, neighbor)
							b.logs[name] = append(b.logs[name], c)
						}
					}
				}
			}
		}},
		{name: "large-offsets", base: base, apply: combined(info, logsOnly, raised(`(?:[oO]ffset|atermark|Truncating to|in the log is)[=: ]+[1-9]\d*`, base))},
		// Empty logs in a late epoch look like replaced disks.
		{name: "large-epochs", partial: true, apply: combined(info, logsOnly, raised(`(?:(?:eader|artition) ?[eE]poch(?: was)?|version updated to)[=: ]+\d+(?: -> \d+)?`, 70_000))},
		{name: "dump-starts-late", apply: combined(lateDump, func(b *bundle) { b.dropFiles("snapshot") })},
		{name: "snapshot-and-log", apply: splitDumps(mid.Add(6*time.Second), func(_, after string) string { return after })},
		{name: "dump-ends-early", apply: splitDumps(mid, func(before, _ string) string { return before })},
		{name: "mid-life", partial: true, apply: midLife},
		{name: "mid-life-logs-only", partial: true, apply: combined(midLife, logsOnly)},

		{name: "no-state-changes", removes: true, apply: noStateChanges},
		{name: "no-state-changes-logs-only", removes: true, apply: combined(noStateChanges, info, logsOnly)},
		{name: "only-state-changes", removes: true, apply: dropping(func(e logEntry) bool { return !strings.HasSuffix(e.logger, "logger") })},
		{name: "warnings", removes: true, apply: dropping(func(e logEntry) bool { return e.level != "WARN" })},
		{name: "empty-logs", removes: true, apply: dropping(func(logEntry) bool { return true })},
		{name: "broker-missing", removes: true, apply: dropping(func(e logEntry) bool { return e.node == in.broker })},
		{name: "one-broker", removes: true, apply: combined(logsOnly, dropping(func(e logEntry) bool { return e.node != in.broker }))},
		{name: "one-log-ends-early", removes: true, apply: dropping(func(e logEntry) bool { return e.node == in.broker && e.at.After(mid) })},
		{name: "all-logs-end-early", removes: true, apply: dropping(func(e logEntry) bool { return e.at.After(mid) })},
	}
}
