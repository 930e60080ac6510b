package resolve

import (
	"fmt"
	"strings"
	"testing"
)

const withLocal = " ## A; LOCAL D == 1; P == D"

func TestSettingOfLocalDefinition(t *testing.T) {
	const one = "EXTENDS A; ASSUME <<P>>" + withLocal
	const two = "EXTENDS A, B; ASSUME <<P, Q>>" + withLocal + " ## B; LOCAL D == 2; Q == D"
	type set = map[string]string
	for _, c := range []struct {
		modules, cfg string
		set          set
		want         string // the assumption, or a part of the error
	}{
		{one, "", set{"D": "5"}, "Tuple(5)"},
		{one, "", set{"D[A]": "5"}, "Tuple(5)"},
		{one, "CONSTANT D = [A] 3", set{"D": "5"}, "Tuple(5)"},
		{one, "CONSTANT D = 5", set{"D": "5"}, "Tuple(5)"},
		{one, "", set{"D": "5", "D[A]": "5"}, "Tuple(5)"},
		{one, "", set{"D": "5", "D[A]": "6"}, "D is set to 5, but D[A] is set to 6"},
		{one, "", set{"D[B]": "5"}, "cannot set D[B]"},
		{two, "", set{"D": "5"}, "set D[A] or D[B]"},
		{two, "", set{"D[B]": "5"}, "Tuple(1 5)"},
		{"EXTENDS A; D == 2; ASSUME <<P, D>>" + withLocal, "", set{"D": "5"}, "Tuple(1 5)"},
		{"I == INSTANCE A; ASSUME <<I!P>>" + withLocal, "", set{"D": "5"}, "Tuple(5)"},
		{"LOCAL D == 1; ASSUME <<D>>", "CONSTANT D = 3", set{"D[M]": "5"}, "Tuple(5)"},
	} {
		options := fixture(c.modules, c.cfg)
		options.Set = c.set
		spec, err := Load(options)
		got := fmt.Sprint(err)
		if err == nil {
			got = show(spec.Assumptions...)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s with %q and %v: got %s, want %s", c.modules, c.cfg, c.set, got, c.want)
		}
	}
}

func TestIgnoredValueOfLocalDefinition(t *testing.T) {
	const modules, remedy = "EXTENDS A; ASSUME <<P>>" + withLocal, "D = [A] 5"
	o := fixture(modules, "CONSTANT D = 5")
	if _, err := Load(o); !strings.Contains(fmt.Sprint(err), "write "+remedy) {
		t.Errorf("got the error %v", err)
	}
	o.Lenient = true
	spec := load(t, o)
	if got := show(spec.Assumptions...); got != "Tuple(1)" || !strings.Contains(fmt.Sprint(spec.Warnings), "write "+remedy) {
		t.Errorf("got %s with the warnings %v", got, spec.Warnings)
	}
	if got := show(load(t, fixture(modules, "CONSTANT "+remedy)).Assumptions...); got != "Tuple(5)" {
		t.Errorf("the remedy gives %s", got)
	}
}
