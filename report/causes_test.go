package report

import "testing"

func TestCauseOffersNoPresentSetting(t *testing.T) {
	for value, want := range map[string]string{
		"0": "* Data loss. Needs no faults. This check already has elections=0, which prevents it.\n",
		"1": "* Data loss. Needs no faults. Fix: elections=0.\n",
	} {
		w := &writer{Report: &Report{Outcome: &Outcome{Constants: []Setting{{Name: "elections", Text: value}}}}}
		w.cause(Cause{Kind: "setting", Summary: "Data loss", Keys: []Key{{"elections", "0"}}})
		if got := w.out.String(); got != want {
			t.Errorf("with elections=%s: got %q, want %q", value, got, want)
		}
	}
}
