package report

import "testing"

func TestCauseOffersNoPresentSetting(t *testing.T) {
	for value, want := range map[string]string{
		"0": "Data loss. Impact: a violation after no faults. This check already has elections=0, which prevents it.",
		"1": "Data loss. Impact: a violation after no faults. Fix: elections=0.",
	} {
		w := &writer{Report: &Report{Outcome: &Outcome{Constants: []Setting{{Name: "elections", Text: value}}}}}
		got := w.cause(Cause{Kind: "setting", Summary: "Data loss", Keys: []Key{{"elections", "0"}}})
		if got != want {
			t.Errorf("with elections=%s: got %q, want %q", value, got, want)
		}
	}
}
