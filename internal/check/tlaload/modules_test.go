package tlaload

import (
	"os"
	"testing"

	"mc/internal/base/budget"
	"mc/internal/tla"
)

func TestModulesLoadOnceForEachSetOfOptions(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"M.tla": "---- MODULE M ----\nCONSTANT N\nVARIABLE x\nInit == x = N\nNext == x' = x\nSafe == x = 1\n====\n",
		"M.cfg": "INIT Init NEXT Next CONSTANT N = 1",
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var modules Modules
	seen := map[*tla.Spec]bool{}
	for _, o := range []tla.Options{{}, {Set: map[string]string{"N": "2"}}, {Check: []string{"Safe"}}, {Predicates: []tla.Predicate{{Name: "p", Text: "x = 2"}}}} {
		first, err := modules.load(t.Context(), "M.tla", o, 0)
		if err != nil || seen[first] {
			t.Fatalf("%+v: got an earlier module, or the error %v", o, err)
		}
		seen[first] = true
		ctx, stop := budget.Start(t.Context(), budget.Limits{})
		if second, _ := modules.load(ctx, "M.tla", o, 0); second != first || second.System().Budget != budget.From(ctx) {
			t.Errorf("%+v: the second load has another module, or the budget of the first", o)
		}
		stop()
	}
}
