package resolve

import (
	"fmt"
	"strings"
	"testing"
)

func TestHintsForCommonMistakes(t *testing.T) {
	const (
		algorithm   = "(* --algorithm a\nvariables x = 0;\nbegin A: x := 1;\nend algorithm *)\n"
		translation = "\\* BEGIN TRANSLATION\nVARIABLE x\nSpec == x = 0 /\\ [][x' = x]_x\n\\* END TRANSLATION\n"
		spec        = "SPECIFICATION Spec"
	)
	for _, c := range []struct{ body, cfg, want string }{
		{"Inv == x = 0\n" + algorithm, spec, "into the algorithm's define block"},
		{"Inv == x = 0\nVARIABLE x\n", spec, "move the declaration before its first use"},
		{strings.Replace(algorithm, "--", "", 1) + "Inv == x = 0\n", spec, "start it with --algorithm"},
		{strings.Replace(algorithm, "begin", "Inv == x\nbegin", 1), spec, "put a definition in a define block"},
		{strings.Replace(algorithm, "A:", "A: :", 1) + translation, spec, "syntax error"},
	} {
		resolved, err := Load(inMemory("---- MODULE M ----\n"+c.body+"====\n", c.cfg))
		got := fmt.Sprint(err)
		if err == nil {
			for _, w := range resolved.Warnings {
				got += w.Message
			}
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %q", c.body, got, c.want)
		}
	}
}
