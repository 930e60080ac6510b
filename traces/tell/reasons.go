package tell

import (
	"strings"

	"mc/internal/base/term"
)

// reasons prints why a TLA+ counterexample makes no progress.
func (t *teller) reasons(indent string) {
	for _, group := range t.f.Reasons() {
		t.Paragraph(indent, group[0])
		for _, item := range group[1:] {
			prefix := indent + "  "
			for line := range term.Wrap("", term.Visible(item), max(20, t.Width-len(indent)-4)) {
				t.line("%s%s", prefix, line)
				prefix = indent + "    "
			}
		}
	}
}

// reasonSentences returns each group of reasons as one paragraph.
func reasonSentences(groups [][]string) (out []string) {
	for _, group := range groups {
		text := strings.TrimSpace(group[0] + " " + strings.Join(group[1:], "; "))
		out = append(out, strings.TrimSuffix(text, ".")+".")
	}
	return out
}
