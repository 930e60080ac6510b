package judge

import "testing"

func TestComparisonCode(t *testing.T) {
	for _, c := range []struct {
		comparison      Comparison
		lenient, strict Code
	}{
		{Comparison{}, OK, OK},
		{Comparison{Interrupted: true}, OK, OK},
		{Comparison{HasOmissions: true}, OK, Inconclusive},
		{Comparison{Untested: true}, Inconclusive, Inconclusive},
		{Comparison{Unfinished: true}, Inconclusive, Inconclusive},
		{Comparison{Edit: Safety, Unfinished: true}, Safety, Safety},
		{Comparison{Edit: Unmet, HasOmissions: true}, Unmet, Unmet},
		{Comparison{Edit: Safety, Unfinished: true, Interrupted: true}, Interrupted, Interrupted},
	} {
		lenient, strict := c.comparison.Code(Options{}), c.comparison.Code(Options{Strict: true})
		if lenient != c.lenient || strict != c.strict {
			t.Errorf("%+v gives %d, and %d if strict; want %d and %d", c.comparison, lenient, strict, c.lenient, c.strict)
		}
	}
}

func TestOnlyAStrictCheckRejectsAFix(t *testing.T) {
	if got := GridOfEdit(Unmet, true, Options{}); got != OK {
		t.Errorf("a fix gives %d", got)
	}
	if got := GridOfEdit(Unmet, true, Options{Strict: true}); got != Unmet {
		t.Errorf("a fix gives %d in a strict check", got)
	}
	if got := GridOfEdit(Unmet, false, Options{}); got != Unmet {
		t.Errorf("an unexpected result gives %d", got)
	}
}
