package pluscal

import (
	"strings"
	"testing"
)

func TestEmptyThenOfEarlierReleaseIsCurrent(t *testing.T) {
	current := read(t, "testdata/Gate.tla")
	released := strings.NewReplacer("46927f95", "9ab2be04", "THEN /\\ ", "THEN /\\ TRUE\n                    /\\ ").Replace(current)
	for name, c := range map[string]struct {
		text      string
		isCurrent bool
	}{
		"pcal.trans":       {current, true},
		"6a54cf37":         {released, true},
		"edited algorithm": {strings.Replace(released, "leo := leo + 1", "leo := leo + 2", 1), false},
		"filled clause":    {strings.Replace(released, `\* A fenced broker appends nothing.`, "leo := 0;", 1), false},
	} {
		r, err := Translate(c.text, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if r.IsWrittenIn(c.text) != c.isCurrent || strings.Contains(r.Text, "TRUE") {
			t.Errorf("%s: IsWrittenIn is %t, and the translation is\n%s", name, !c.isCurrent, r.Text)
		}
		if p, err := Prepare(c.text, compareText, asWritten); err != nil || (p.Difference == nil) != c.isCurrent {
			t.Errorf("%s: got %+v, %v", name, p, err)
		}
	}
}

func TestEmptyThenHasOnlyItsUnchangedVariables(t *testing.T) {
	const variables = "variables x = 0, y = 0, counter = 0; "
	for algorithm, want := range map[string]string{
		"begin a: if x = 0 then else counter := 1 end if":                            `THEN /\ UNCHANGED counter`,
		"begin a: if x = 0 then else x := 1; y := 1 end if":                          `THEN /\ UNCHANGED << x, y >>`,
		"begin a: if x = 0 then y := 1 elsif x = 1 then else y := 2 end if":          `THEN /\ y' = y`,
		"macro m(v) begin if v = 0 then else v := 1 end if end macro; begin a: m(y)": `THEN /\ y' = y`,
		"begin a: y := 1; if x = 0 then else assert y = 1 end if":                    `THEN /\ TRUE`,
		"begin a: if x = 0 then y := 1 end if":                                       `ELSE /\ TRUE`,
	} {
		if got := translate(t, inModule(variables+algorithm+" end algorithm")); !strings.Contains(got, want+"\n") {
			t.Errorf("the translation lacks %q:\n%s", want, got)
		}
	}
}
