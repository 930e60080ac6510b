package ci

// This file keeps a Markdown report within GitHub's limit on a job summary.

import (
	"strings"

	"mc/internal/base/english"
)

// maxSummary limits the bytes of a summary, apart from the table's header and the counts of omitted items.
// GitHub discards a summary above 1 MiB.
const maxSummary = 900 << 10

// summaryRoom is the number of bytes that a summary has left.
type summaryRoom int

// summaryPart has the items of one kind that fit, and a paragraph that counts the others, if any.
type summaryPart struct{ kept, rest string }

func (p summaryPart) String() string { return p.kept + p.rest }

// fit takes the room for the first items of a list, as far as it lasts. The noun names one item.
func (r *summaryRoom) fit(items []string, noun string) summaryPart {
	return r.fitEach(len(items), func(i int) string { return items[i] }, noun)
}

// fitEach is fit for n items that are costly to format.
func (r *summaryRoom) fitEach(n int, item func(int) string, noun string) summaryPart {
	var kept strings.Builder
	for i := range n {
		text := item(i)
		if len(text) > int(*r) {
			return summaryPart{kept.String(), "This summary has no room for " + english.Count(n-i, noun) + ".\n\n"}
		}
		*r -= summaryRoom(len(text))
		kept.WriteString(text)
	}
	return summaryPart{kept: kept.String()}
}
