package explorer_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model/transition"
)

// checkModule returns the verdicts and witnesses of a module with the variables x and y, and its number of states.
func checkModule(t *testing.T, body, config string, o explorer.Options) string {
	t.Helper()
	base := filepath.Join(t.TempDir(), "M")
	module := "---- MODULE M ----\nEXTENDS Integers\nVARIABLES x, y\nvars == <<x, y>>\nInit == x = 0 /\\ y = 0\n" + body + "\n====\n"
	for extension, text := range map[string]string{".tla": module, ".cfg": "SPECIFICATION Spec CHECK_DEADLOCK FALSE " + config} {
		if err := os.WriteFile(base+extension, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load(base+".tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	o.Check = spec.Checks()
	sys := spec.System()
	r, err := explorer.CheckSystem(t.Context(), sys, o)
	if err != nil {
		t.Fatal(err)
	}
	recoded, err := explorer.CheckSystem(t.Context(), sys.Edit(func(m *transition.System) { m.NewRecoder = newToyRecoder }), inNewDirectory(t, o))
	if err != nil || !reflect.DeepEqual(r.Properties, recoded.Properties) || !reflect.DeepEqual(r.States, recoded.States) {
		t.Errorf("%s: recoding changes the result from %+v to %+v, %v", config, r, recoded, err)
	}
	text := fmt.Sprint(r.States.Distinct, " states")
	for _, p := range r.Properties {
		text += fmt.Sprint("; ", p.Verdict)
	}
	return text + ": " + r.Properties[0].Witness
}

func inNewDirectory(t *testing.T, o explorer.Options) explorer.Options {
	if o.Dir != "" {
		o.Dir = t.TempDir()
	}
	return o
}

func TestPeriodicLiveness(t *testing.T) {
	const counter = `Next == (y = 0 /\ x' = x + 1 /\ y' = y) \/ (x = 20 /\ y' = 1 - y /\ x' = x)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Passes == <>(x > 20)
Starts == <>(x > 0)
Small == x < 900`
	for _, c := range []struct {
		config string
		o      explorer.Options
		want   string
	}{
		// The cycle is among the first 32 states, which the check at 256 states covers.
		{"PROPERTY Passes", explorer.Options{}, "256 states; violated"},
		{"PROPERTY Passes", explorer.Options{Workers: 3, Dir: t.TempDir(), Memory: 4 << 20}, "256 states; violated"},
		{"PROPERTIES Passes Starts", explorer.Options{StopAtFirst: true}, "256 states; violated; inconclusive"},
		{"PROPERTY Passes INVARIANT Small", explorer.Options{}, "902 states; violated; violated"},
		{"PROPERTY Passes", explorer.Options{KeepGoing: true, MaxStates: 1000}, "1000 states; violated"},
		{"PROPERTY Starts", explorer.Options{MaxStates: 1000}, "1000 states; inconclusive"},
	} {
		if got := checkModule(t, counter, c.config, c.o.WithLivenessBounds(16, 0).WithNarrowLevels()); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.config, got, c.want)
		}
	}
}

func TestUnreducedSearchStopsAtADepth(t *testing.T) {
	const module = `Next == x' = 1 - x /\ y' = y + 1
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
View == x
Returns == []<>(x = 0)`
	if got := checkModule(t, module, "VIEW View PROPERTY Returns", explorer.Options{}); !regexp.MustCompile(`holds-within-bounds: .* stopped at 100[01] states`).MatchString(got) {
		t.Errorf("got %q, want a search that stops at depth 1,000", got)
	}
}

func TestLivenessWithoutReduction(t *testing.T) {
	testtier.Long(t)
	const spec = "\nSpec == Init /\\ [][Next]_vars /\\ WF_vars(Next)\nView == x\nReturns == []<>(x = 0)\nSettles == <>[](x = 0)"
	for _, c := range []struct{ next, property, want string }{
		{`x' = 1 - x /\ y' = (y + 1) % 5`, "Returns", "2 states; holds: "},
		{`x' = 1 - x /\ y' = y + 1`, "Returns", "2 states; holds-within-bounds: merging states by VIEW is unsound for liveness.* stopped at 100 states"},
		// The view hides that the behavior ends, with x = 1 or with x = 0.
		{`y < 91 /\ x' = 1 - x /\ y' = y + 1`, "Returns", "2 states; violated"},
		{`y < 90 /\ x' = 1 - x /\ y' = y + 1`, "Settles", "2 states; holds: "},
		{`x' = 1 - x /\ y' = y + 1`, "Settles", "2 states; violated: .* only the VIEW repeats"},
	} {
		got := checkModule(t, "Next == "+c.next+spec, "VIEW View PROPERTY "+c.property, explorer.Options{}.WithLivenessBounds(0, 100))
		if !regexp.MustCompile("^" + c.want).MatchString(got) {
			t.Errorf("%s, %s: got %q, want %q", c.next, c.property, got, c.want)
		}
	}
}
