package prove

import (
	"strings"
	"testing"

	"mc/internal/report/document"
)

func TestGeneralityNamesItsRestrictions(t *testing.T) {
	proved := &document.Attempt{Proved: true, Sets: []string{"P"}}
	for want, d := range map[string]document.Proof{
		"with no bound on integers or sequences":            {Unbounded: proved},
		"other than the configuration's replacement of Nat": {Unbounded: proved, Constants: map[string]string{"Nat": "<- Small"}},
		"for any nonempty finite set P of new model values": {Any: proved},
	} {
		if got := (&Report{Proof: d}).generality(); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want the ending %q", got, want)
		}
	}
}
