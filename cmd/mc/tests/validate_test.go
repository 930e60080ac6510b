package main

import (
	"bytes"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

const (
	recordings = "../../../brokers/recorded/testdata/"
	stockLogs  = recordings + "stock/p01-unclean-election-stock-logs-4.1.1.tar.gz"
)

// matchOutput runs mc and checks its exit code. Each pattern must match the
// combined output, which matchOutput returns.
func matchOutput(t *testing.T, args []string, code int, patterns ...string) string {
	t.Helper()
	var out bytes.Buffer
	if got := mc(args, &out, &out); int(got) != code {
		t.Errorf("mc %q: exit code %d, want %d\n%s", args, got, code, &out)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).Match(out.Bytes()) {
			t.Errorf("mc %q: no match for %q in:\n%s", args, pattern, &out)
		}
	}
	return out.String()
}

// The expected offsets come from comparing acknowledged with consumed records.
func TestValidateStockLogs(t *testing.T) {
	archive, err := os.ReadFile(stockLogs)
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("our logs.tar.gz", archive, 0o600); err != nil {
		t.Fatal(err)
	}
	suggested := func(out string) []string {
		t.Helper()
		m := regexp.MustCompile(`(?m)^  mc (.*)`).FindStringSubmatch(out)
		if m == nil {
			t.Fatalf("no suggested command in:\n%s", out)
		}
		return shellWords(m[1])
	}
	out := matchOutput(t, []string{"validate", "our logs.tar.gz"}, 12, `\Aour logs: DATA LOST in 1 of 8 partitions; .* 7 more\nLost: at least 952 offsets in orders\.v1-1\.\nPossibly lost: .*\nCause \(orders\.v1-1\): Broker 101 .* unclean election\.\nCause .* last known leader.*\nAction `,
		`committed records were lost at offsets 7266 to 8217 \(at least 952 offsets\)`, `unclean election of broker 101 in leader epoch 12`,
		`controller\.log:119 `, `kafka-b/logs/state-change\.log:199 `, `kafka-b/logs/server\.log:5002 `,
		`^orders\.v1-1 +lost +explained.*(\n\S+ +unknown +explained.*){7}`, `release 4\.1\.1 \(brokers 101, 102, 103 and controller 1\)`)
	if n := strings.Count(out, "\n"); n > 42 {
		t.Errorf("the report has %d lines", n)
	}
	out = matchOutput(t, append(suggested(out), "--topic", "orders.v1", "--partition", "1", "--steps"), 12, `for broker 101`, `\(inferred\)$`)
	matchOutput(t, suggested(out), 0, `acked-all-never-lost`, `broker\s+101`)
	matchOutput(t, []string{"replay", "trace.json"}, 0, `acked-all-never-lost`)
	matchOutput(t, []string{"replay", "trace.json", "--as", "3.9"}, 1, `3\.9`)
}

// No release prevents the loss in an unclean election. Only ELR prevents the
// loss of the last ISR member's unflushed records.
func TestValidatedLossesOnOtherReleases(t *testing.T) {
	testtier.Long(t)
	trace := t.TempDir() + "/trace.json"
	const lost = `loses\sdata\stoo`
	for logs, withELR := range map[string]string{
		stockLogs: lost,
		recordings + "stock/p02-automatic-unclean-election-zookeeper-3.6.2.tar.gz": lost,
		recordings + "stock/p04-last-replica-loses-its-tail-4.0.0.tar.gz":          `version\s4.3\skeeps\sit`,
	} {
		matchOutput(t, []string{"validate", logs, "-o", trace}, 12)
		for release, want := range map[string]string{"0.11": lost, "2.6": lost, "3.2": lost,
			"3.3": lost, "3.5": lost, "3.9": lost, "4.3": withELR} {
			code := 0
			if want == lost {
				code = 1
			}
			matchOutput(t, []string{"replay", trace, "--as", release}, code, `(?s)^Version \S+ loses committed record.*`+want)
		}
	}
}

// The logs come from the driver kafka-21954-broken and from the same steps with stock logging.
func TestValidateLostLogDirectory(t *testing.T) {
	testtier.Long(t)
	trace := t.TempDir() + "/trace.json"
	for _, logs := range []string{"stock/p07-lost-log-directory-4.4.0.tar.gz", "unmodelled/d11-lost-log-directory-4.4.0.tar.gz"} {
		matchOutput(t, []string{"validate", recordings + logs, "-o", trace}, 12,
			`^Cause: Broker 2 restarted .*several log directories.*KAFKA-21954`, `^t-0 +lost +explained`)
		matchOutput(t, []string{"show", trace}, 0, `LoseLogDir b2`)
	}
	matchOutput(t, []string{"validate", recordings + "stock/p07-lost-log-directory-4.4.0.tar.gz", "--set", "lost_dir_keeps_clean_shutdown=off"}, 12,
		`^t-0 +lost +not modelled`)
}

func TestValidateHealthyPartitions(t *testing.T) {
	for _, name := range []string{"orders.v1-0", "orders.v1-2", "app.audit-log-0", "app.audit-log-1",
		"click-stream-0", "click-stream-1", "click-stream-2"} {
		i := strings.LastIndex(name, "-")
		matchOutput(t, []string{"validate", stockLogs, "--topic", name[:i], "--partition", name[i+1:], "--until", "00:59:27"}, 0, `: no data loss seen in `+name+` until`)
	}
}

func TestValidateExitCodes(t *testing.T) {
	testtier.Long(t)
	const (
		replacedDisk = recordings + "stock/p05-replaced-disk-3.8.1.tar.gz"
		operators    = recordings + "../../../internal/forensics/dataloss/testdata/"
		healthy      = recordings + "e03-lag-shrink.tar.gz"
		fenced       = recordings + "e08-last-known-leader-fenced-4.0.0.tar.gz"
		lossy        = recordings + "e11-reelected-leader-keeps-remotes-4.4.0.tar.gz"
	)
	for _, c := range []struct {
		args    string
		code    int
		pattern string
	}{
		{stockLogs + " --topic click-stream", 3, `UNKNOWN whether(?s:.*)^Cause: .*last known leader`},
		{operators + "every-replica-lost-its-tail -v", 3, `UNKNOWN whether(?s:.*)leader epoch 4: MISSING LINK(?s:.*)No replica can vouch`},
		{operators + "only-copy-on-failed-disk --json", 3, `"data":"unknown".*"custody":\[.*"broken":true,"summary":"[^"]*/data/b[^"]*no leader`},
		{stockLogs + " --places 1", 12, `^orders\.v1-1 +lost +not checked`},
		{stockLogs + " --places 1 --topic click-stream --until 00:59:27", 3, `INCOMPLETE(?s:.*)raise --places`},
		{stockLogs + " --topic orders.v1 --partition 1 --until 2026-12-25T00:58:59", 0, `no data loss seen in orders\.v1-1 until 2026`},
		{stockLogs + " --places 1 --since 01:00", 12, `DATA LOST in 1 of 8 partitions.* since 01:00`},
		{replacedDisk + " --until 07:26:22 --topic orders", 3, `\A.*DATA AT RISK in 2 of 4 partitions.*NO LEADER for 2 partitions\nAt risk: at least 449 offsets`},
		{replacedDisk + " --since 07:26:30 --until 07:26:36 --json", 12, `"data":"lost".*"at_risk":\{.*"preserve_brokers":\[1\]`},
		{healthy + " --json", 0, `"verdict":"accepted".*"broken":\[\].*"data":"no loss seen"`},
		{healthy + " --places 1", 3, `raise --places`},
		{healthy + " --memory 1KiB", 3, `raise --memory`},
		{lossy, 12, `violated invariant: acked-all-never-lost, at step \d+ \(n2\.log:173\)`},
		{lossy + " --set reelection_resets_follower_state=on", 12, `DATA LOST in t-0; the logs CONTRADICT(?s:.*)^  n1\.log:168 `},
		{fenced, 12, `no data loss seen in t-0; an invariant is VIOLATED`},
		{fenced + " --set last_known_leader_must_be_alive=on", 1, `CONTRADICT(?s:.*)^  metadata\.dump\.txt:\d+ .*\n  The line says: `},
	} {
		matchOutput(t, strings.Fields("validate "+c.args), c.code, c.pattern)
	}
}
