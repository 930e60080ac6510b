package suggest

import (
	"strings"
	"testing"

	"mc/internal/report"
)

func TestInterruptedSuiteIsNotAdvisedToUseDir(t *testing.T) {
	r := &report.Report{Outcome: new(report.Outcome)}
	for inSuite, want := range map[bool]string{false: "; use --dir DIR to", true: "; check one spec alone with --dir DIR to"} {
		if got := AfterInterrupt(r, inSuite, 0); !strings.Contains(got, want) {
			t.Errorf("in a suite: %t; got %q, want %q in it", inSuite, got, want)
		}
	}
}
