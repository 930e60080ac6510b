package pasted

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var entries = []string{
	"[2026-03-02 10:00:00,000] WARN [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating audit-10 to offset 30000 below high watermark 90000 (kafka.server.ReplicaFetcherThread)",
	"[2026-03-02 10:00:01,000] INFO [Broker id=7] Leader audit-10 with topic id Some(Zm9vYmFyYmF6cXV4MTIzNA) starts at leader epoch 12 from offset 5120 with partition epoch 20, high watermark 5100, ISR [7,8], adding replicas [] and removing replicas [] . Previous leader None and previous leader epoch was -1. (state.change.logger)",
	"[2026-03-02 10:00:02,000] INFO [UnifiedLog partition=audit-10, dir=/var/lib/kafka/data] Truncating to offset 123456789 (kafka.log.UnifiedLog)",
}

func details(text string) (list []string) {
	for _, l := range Read(text) {
		list = append(list, l.Template+": "+l.Detail)
	}
	return list
}

func wrapWords(line string, width int, indent string) string {
	var lines []string
	for word := range strings.FieldsSeq(line) {
		if n := len(lines) - 1; n >= 0 && len(lines[n])+len(word) < width {
			lines[n] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return strings.Join(lines, "\n"+indent)
}

func wrapHard(line string, width int) string {
	var lines []string
	for chunk := range slices.Chunk([]byte(line), width) {
		lines = append(lines, string(chunk))
	}
	return strings.Join(lines, "\n")
}

// Every width and style of wrapping gives the same answer as whole lines.
func TestWrappedLines(t *testing.T) {
	want := details(strings.Join(entries, "\n"))
	for width := 50; width <= 140; width++ {
		for name, wrap := range map[string]func(string) string{
			"words":    func(s string) string { return wrapWords(s, width, "") },
			"indented": func(s string) string { return wrapWords(s, width, "    ") },
			"quoted":   func(s string) string { return "> " + wrapWords(s, width, "> ") },
			"no time":  func(s string) string { return wrapWords(s[len("[2026-03-02 10:00:00,000] "):], width, "") },
			"no level": func(s string) string { return wrapWords(s[len("[2026-03-02 10:00:00,000] INFO "):], width, "") },
			"terminal": func(s string) string { return wrapHard(s, width) },
		} {
			var text strings.Builder
			for _, entry := range entries {
				text.WriteString(wrap(entry) + "\n")
			}
			if diff := cmp.Diff(want, details(text.String())); diff != "" {
				t.Errorf("%s, width %d:\n%s%s", name, width, &text, diff)
			}
		}
	}
}

func TestLinesThatStayApart(t *testing.T) {
	got := details("Truncating to offset 5\nTruncating to offset 6\nand then the broker stopped")
	if len(got) != 3 || !strings.Contains(got[0], "offset 5 ") || !strings.Contains(got[1], "offset 6 ") {
		t.Errorf("got %q", got)
	}
}
