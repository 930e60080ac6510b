package validate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"mc/internal/base/english"
	"mc/internal/base/term"
	"mc/traces/explanation/page"
)

// List lengths that keep a summary short. report.Style.Verbose removes the limits.
const (
	maxDetails   = 2
	maxRanges    = 2
	maxCitations = 6
	maxRows      = 10
	maxGroups    = 3
	maxNames     = 3
	maxNodes     = 12
)

// logs writes the answer, its evidence and a summary of the input.
func (t *validated) logs() {
	l := t.Logs
	t.answer()
	t.sources()
	t.incident()
	notable := l.where(func(p *Partition) bool {
		return p.Data == DataLost || p.AtRisk != nil || p.Conformance == Contradicted || len(p.Violated) > 0 || len(t.removed(p)) > 0 || len(p.Observed) > 0 ||
			t.style.Verbose && len(p.Custody) > 0
	})
	for _, p := range notable[:t.limit(len(notable), maxDetails)] {
		t.partition(p)
	}
	t.table()
	t.strayFolders()
	t.groups("Replicas that came back with fewer records:", func(p *Partition) (texts []string) {
		for _, s := range p.Shortened {
			texts = append(texts, s.Summary)
		}
		return slices.Compact(texts)
	})
	t.groups("Missing evidence:", func(p *Partition) (texts []string) {
		for _, m := range p.Missing {
			texts = append(texts, m.Reason+" "+m.Collect)
		}
		return texts
	})
	t.groups("Limits of the comparison with the model:", func(p *Partition) []string {
		if p.Reason == "" || p.Conformance == Contradicted {
			return nil
		}
		if len(p.Evidence) > 0 && (t.style.Verbose || len(l.Partitions) == 1) {
			return []string{p.Reason + " See " + t.position(p.Evidence[0].File, p.Evidence[0].Line) + "."}
		}
		return []string{p.Reason}
	})
	t.input()
}

// limit returns how many of n items to print.
func (t *validated) limit(n, most int) int {
	if t.style.Verbose {
		return n
	}
	return min(n, most)
}

// list prints the first of n items and counts the rest.
func (t *validated) list(indent, noun string, n, most int, print func(i int)) {
	shown := t.limit(n, most)
	for i := range shown {
		print(i)
	}
	if shown < n {
		t.line("%s... and %s", indent, english.Quantity(n-shown, "more "+noun))
	}
}

// line prints one line. Text from the input cannot add lines or colors.
func (t *validated) line(format string, args ...any) {
	t.Line(page.OneLine(fmt.Sprintf(format, args...)))
}

func (t *validated) answer() {
	l := t.Logs
	scope := func(n int) string {
		switch {
		case len(l.Partitions) == 1:
			return page.OneLine(l.Partitions[0].Name)
		case n == len(l.Partitions):
			return english.Quantity(n, "partition")
		}
		return english.Number(uint64(n)) + " of " + english.Quantity(len(l.Partitions), "partition")
	}
	text, color := "no data loss seen in "+scope(len(l.Partitions)), term.BoldGreen
	unknown, atRisk := l.withData(DataUnknown), l.withData(DataAtRisk)
	switch l.Data() {
	case DataLost:
		text, color = "DATA LOST in "+scope(l.withData(DataLost)), term.BoldRed
		if atRisk > 0 {
			text += "; DATA AT RISK in " + english.Number(uint64(atRisk)) + " more"
		}
	case DataAtRisk:
		text, color = "DATA AT RISK in "+scope(atRisk), term.BoldRed
	case DataUnknown:
		text, color = "UNKNOWN whether data was lost in "+scope(unknown), term.BoldAmber
	}
	if unknown > 0 && l.Data() != DataUnknown {
		subject := "the logs are"
		if l.hasDisks() {
			subject = "the input is"
		}
		text += "; " + subject + " inconclusive for " + english.Number(uint64(unknown)) + " more"
	}
	if l.Input.Since != "" {
		text += " since " + page.OneLine(l.Input.Since)
	}
	if l.Input.Until != "" {
		text += " until " + page.OneLine(l.Input.Until)
	}
	if n := len(l.where(func(p *Partition) bool { return p.LostEarlier })); n > 0 {
		text, color = text+"; DATA LOST before that period in "+english.Quantity(n, "partition"), term.BoldRed
	}
	if n := len(l.where(func(p *Partition) bool { return p.Offline })); n > 0 {
		text += "; NO LEADER for " + english.Quantity(n, "partition")
		if color == term.BoldGreen {
			color = term.BoldAmber
		}
	}
	switch {
	case l.Conformance() == Contradicted:
		text, color = text+"; the logs CONTRADICT the model", term.BoldRed
	case l.Data() == DataLost, l.Data() == DataAtRisk:
	case l.Violated():
		text, color = text+"; an invariant is VIOLATED", term.BoldRed
	case l.Stopped:
		text, color = text+"; the comparison with the model is INCOMPLETE", term.BoldAmber
	case l.Conformance() == NotChecked && unknown == 0:
		text, color = text+"; "+english.Quantity(l.withConformance(NotChecked), "partition")+" not checked against the model", term.BoldAmber
	case l.Conformance() == NotModelled && unknown == 0:
		text += "; " + english.Quantity(l.withConformance(NotModelled), "partition") + " not explained by the model"
	}
	t.Printf("%s: %s\n", t.style.Paint(term.Bold, page.OneLine(t.Recording)), t.style.Paint(color, text))
}

func (t *validated) partition(p *Partition) {
	t.Printf("\n%s\n", t.style.Paint(term.Bold, page.OneLine(p.Name)))
	removed := t.removed(p)
	t.list("  ", "offset range", len(removed), maxRanges, func(i int) {
		r := &removed[i]
		text := r.summary()
		if r.Last > r.First || r.AtLeast {
			text += " (" + offsetCount(r.Last-r.First+1, r.AtLeast) + ")"
		}
		if len(r.Brokers) > 0 {
			text += ", previously stored on " + t.nodes("broker", r.Brokers)
		}
		t.line("  %s", text)
		if r.Election != nil {
			t.line("  cause: %s", r.Election.summary())
		}
		t.citations(r.Evidence)
	})
	if len(p.Observed) > 0 {
		t.line("  these lines neither prove nor rule out a loss:")
		t.citations(p.Observed)
	}
	if r := p.AtRisk; r != nil {
		t.line("  %s", r.summary(true))
		t.line("  %s", r.Summary)
		t.citations(r.Evidence)
	}
	if t.style.Verbose {
		t.custody(p.Custody)
	}
	traced := len(p.Violated) > 0 && p.Name == t.Logs.Traced
	if traced {
		t.legend("  ")
	}
	t.list("  ", "violated invariant", len(p.Violated), 1, func(i int) {
		t.line("  violated invariant: %s", t.violation(p.Violated[i], p.Name == t.Logs.Traced))
	})
	if traced {
		t.named(p.Violated[:t.limit(len(p.Violated), 1)])
	}
	if p.Conformance == Contradicted {
		t.line("  contradicted: %s", p.Reason)
		if t.Stuck != nil && t.Places > 0 && t.Logs.Traced == p.Name {
			t.stuck()
			t.coarse()
		} else {
			t.citations(p.Evidence)
		}
	}
}

func (t *validated) custody(chain []CustodyLink) {
	if len(chain) > 0 {
		t.line("  chain of custody:")
	}
	for _, l := range chain {
		mark := ""
		if l.Broken {
			mark = "MISSING LINK: "
		}
		t.line("    leader epoch %d: %s%s", l.LeaderEpoch, mark, l.Summary)
		for _, c := range l.Evidence {
			t.line("      %s  %s", t.position(c.File, c.Line), c.Says)
		}
	}
}

// removed returns the ranges to print. A summary only counts routine truncations.
func (t *validated) removed(p *Partition) []RemovedRecords {
	return slices.DeleteFunc(slices.Clone(p.Removed), func(r RemovedRecords) bool { return r.Routine && !t.style.Verbose })
}

const committedClass = "committed and lost"

// removals maps the JSON values of RemovedRecords.Class to display text.
var removals = map[string]string{
	committedClass:                       "committed records were lost at",
	"truncated, possibly acknowledged":   "possibly acknowledged records were truncated at",
	"truncated above the high watermark": "records above the high watermark were truncated at",
}

func (r *RemovedRecords) summary() string {
	what := cmp.Or(removals[r.Class], r.Class+":")
	if r.First == r.Last {
		return fmt.Sprintf("%s offset %d", what, r.First)
	}
	return fmt.Sprintf("%s offsets %d to %d", what, r.First, r.Last)
}

func (e *Election) summary() string {
	text := "election"
	if e.Unclean {
		text = "unclean election"
	}
	if e.Leader >= 0 {
		text += fmt.Sprintf(" of broker %d", e.Leader)
	}
	if e.LeaderEpoch >= 0 {
		text += fmt.Sprintf(" in leader epoch %d", e.LeaderEpoch)
	}
	if !e.Time.IsZero() {
		text += " at " + timestamp(e.Time)
	}
	return text
}

// timestamp omits the date if the logs have none.
func timestamp(at time.Time) string {
	if at.Year() <= 1970 {
		return at.Format(time.TimeOnly)
	}
	return at.Format(time.DateTime)
}

func (t *validated) citations(list []Citation) {
	t.list("    ", "line", len(list), maxCitations, func(i int) {
		t.line("    %s  %s", t.position(list[i].File, list[i].Line), list[i].Says)
	})
}

// position omits the top directory of an archive if the headline names it. A
// binary file has no line numbers.
func (t *validated) position(file string, line int) string {
	file = strings.TrimPrefix(file, t.Recording+"/")
	if line <= 0 {
		return file
	}
	return fmt.Sprintf("%s:%d", file, line)
}

func (t *validated) table() {
	l := t.Logs
	width := len("PARTITION")
	for _, p := range l.Partitions[:t.limit(len(l.Partitions), maxRows)] {
		width = max(width, len(p.Name))
	}
	const row = "%-*s  %-12s  %s%-12s  %s"
	t.Printf("\n")
	t.line(row, width, "PARTITION", "DATA", l.sourceColumns("LOGS", "DISKS"), "CONFORMANCE", "")
	t.list("", "partition", len(l.Partitions), maxRows, func(i int) {
		p, note := &l.Partitions[i], ""
		removed := t.removed(p)
		if len(removed) > 0 {
			note = removed[0].summary()
		}
		if len(removed) > 1 {
			note += ", and " + english.Quantity(len(removed)-1, "more range")
		}
		if p.AtRisk != nil && p.Data != DataLost {
			note = p.AtRisk.summary(false)
		}
		if p.Offline {
			note = strings.TrimSuffix("no leader; "+note, "; ")
		}
		if note == "" && len(p.UncomparedTails) > 0 && (t.style.Verbose || len(l.Partitions) == 1) {
			note = "tail not compared on " + t.nodes("broker", p.UncomparedTails)
		}
		t.line(row, width, p.Name, p.Data, l.sourceColumns(string(p.DataFromLogs), diskWords[p.DataFromDisks]), p.Conformance, note)
	})
	if l.withConformance(Explained) > 0 {
		t.line("\"%s\" means that mc's model of the protocol can reproduce the logged events.", Explained)
	}
	if len(l.Partitions) > maxRows {
		t.line("Data: %s. Conformance: %s.", tally(dataResults, l.withData), tally(conformances, l.withConformance))
	}
	if n := len(l.where(func(p *Partition) bool { return len(t.removed(p)) < len(p.Removed) })); n > 0 {
		t.line("In %s, brokers truncated uncommitted records after a leader change. This is normal.", english.Quantity(n, "partition"))
	}
}

func tally[R ~string](results []R, count func(R) int) string {
	var parts []string
	for _, result := range results {
		if n := count(result); n > 0 {
			parts = append(parts, english.Number(uint64(n))+" "+string(result))
		}
	}
	return strings.Join(parts, ", ")
}

// groups prints each distinct text once, with the partitions that it applies to.
func (t *validated) groups(heading string, textsOf func(*Partition) []string) {
	texts, names := t.group(textsOf)
	if len(texts) > 0 {
		t.Printf("\n%s\n", heading)
	}
	t.list("  ", "reason", len(texts), maxGroups, func(i int) {
		affected := "All partitions"
		if list := names[texts[i]]; len(list) == 1 || len(list) != len(t.Logs.Partitions) {
			affected = t.join(list, maxNames)
		}
		t.line("  %s: %s", affected, texts[i])
	})
}

// group returns the distinct texts and the names of the partitions that have each.
func (t *validated) group(textsOf func(*Partition) []string) (texts []string, names map[string][]string) {
	names = map[string][]string{}
	for i := range t.Logs.Partitions {
		p := &t.Logs.Partitions[i]
		for _, text := range textsOf(p) {
			if names[text] == nil {
				texts = append(texts, text)
			}
			names[text] = append(names[text], p.Name)
		}
	}
	return texts, names
}

func (t *validated) join(items []string, most int) string {
	return english.Few(items, t.limit(len(items), most))
}

func (t *validated) nodes(role string, ids []int32) string {
	var names []string
	for _, id := range ids {
		names = append(names, fmt.Sprint(id))
	}
	if len(ids) > 1 {
		role += "s"
	}
	return role + " " + t.join(names, maxNodes)
}

func (t *validated) legend(indent string) {
	var entries []string
	for _, n := range t.Logs.Legend {
		switch {
		case strings.HasSuffix(n.Is, " "+n.Name): // such as "epoch 1" for "leader epoch 1"
		case len(entries) == 0:
			entries = append(entries, n.Name+" stands for "+n.Is)
		default:
			entries = append(entries, n.Name+" for "+n.Is)
		}
	}
	if len(entries) > 0 {
		t.line("%sIn mc's trace of these events, %s.", indent, strings.Join(entries, ", "))
	}
}
