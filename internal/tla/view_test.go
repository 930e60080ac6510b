package tla_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"mc/explorer"
	"mc/internal/test/proptest"
	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

// randomViewModule returns a module with at most 81 states, a definition View, and a configuration without that view.
func randomViewModule(t *rapid.T) (body, config string) {
	pick := func(choices ...string) string { return rapid.SampledFrom(choices).Draw(t, "choice") }
	variables := []string{"x", "y", "g", "h"}
	variable := func() string { return pick(variables...) }
	shown := func() string { return pick("x", "x", "y", "Part") }
	number := func() string { return pick("2", "1", "0") }
	test := func(term string) string { return term + pick(" # ", " = ", " <= ") + number() }
	update := func(v string) string {
		return pick(fmt.Sprintf("%s' = (%s + 1) %% 3", v, v), v+"' = "+variable(), v+"' = "+number(),
			fmt.Sprintf("Set(%s, %s)", v, variable()), fmt.Sprintf(`%s' \in 1..%s`, v, variable()),
			fmt.Sprintf("(IF %s THEN %s' = %s ELSE UNCHANGED %s)", test(variable()), v, number(), v))
	}
	var actions []string
	for _, own := range variables {
		conjuncts := []string{pick("TRUE", "TRUE", test(variable()))}
		for _, v := range variables {
			if v == own {
				conjuncts = append(conjuncts, update(v))
			} else {
				conjuncts = append(conjuncts, pick("UNCHANGED "+v, "UNCHANGED "+v, v+"' = "+v, update(v)))
			}
		}
		actions = append(actions, "("+strings.Join(conjuncts, ` /\ `)+")")
	}
	body = strings.Join([]string{
		"VARIABLES x, y, g, h", "vars == <<x, y, g, h>>", "Set(v, n) == v' = n", `Part == g \div 2`,
		`Start == x = 0 /\ y = 0 /\ g = 0 /\ h \in 0..` + pick("0", "1"),
		"Next == " + strings.Join(actions, ` \/ `),
		`Spec == Start /\ [][Next]_vars /\ ` + pick("WF_vars(Next)", "WF_x(Next)"),
		"Inv == " + pick(shown()+" # 2", "Part = 0", "x + Part < 3", test(shown())+` \/ `+test(variable())),
		"Step == [][" + pick("x' >= x", "Part' >= Part", "x' # 2", "y' <= x + 1") + "]_" + pick("x", "<<x, Part>>", "vars"),
		"Live == " + pick("<>[]", "[]<>") + "(" + test(shown()) + ")",
		"Bound == " + variable() + " < 2",
		"Allowed == " + pick("h' = h", "UNCHANGED g", `h' \in {0, 2}`, "g' = y", "g' >= g"),
		"View == " + pick("x", "<<x, y>>", "<<x, Part>>", "<<x, y, Part>>", "<<x, y, g>>", "<<x, y, Part, h>>", "Part"),
	}, "\n")
	return body, "SPECIFICATION Spec " + pick("", "", "CONSTRAINT Bound", "ACTION_CONSTRAINT Allowed")
}

// Every further search of these modules finishes, so a view must not change a result.
func TestRandomViewsHideNoViolation(t *testing.T) {
	proptest.CheckN(t, testtier.Few(200), func(rt *rapid.T) {
		body, config := randomViewModule(rt)
		options := tla.Options{NoCompile: true}
		if rapid.Bool().Draw(rt, "added") {
			options.Check = []string{"Inv"}
		} else {
			config += " INVARIANT Inv PROPERTIES Step Live"
		}
		check := func(config string) map[string]model.Verdict {
			spec := must(tla.Load(writeModule(t, body, config), options))
			verdicts := map[string]model.Verdict{}
			for _, p := range must(explorer.CheckSystem(t.Context(), spec.System(), explorer.Options{Workers: 1, Check: spec.Checks()})).Properties {
				verdicts[p.Name] = p.Verdict
			}
			return verdicts
		}
		viewed := check(config + " VIEW View")
		for name, want := range check(config) {
			got := viewed[name]
			hidesViolation := want == model.Violated && got != want
			hidesBound := want == model.HoldsWithinBounds && got == model.Holds
			inventsViolation := want == model.Holds && got == model.Violated
			if hidesViolation || hidesBound || inventsViolation {
				rt.Fatalf("%s: got %s under the view, want %s\n%s\n%s", name, got, want, body, config)
			}
		}
	})
}

func TestOnlyAnInfluenceNeedsAFurtherView(t *testing.T) {
	const steps = `x' = 1 - x /\ g' = 1 - g /\ h' = Append(h, g)`
	for _, test := range []struct {
		next, config string
		want         []string
	}{
		{steps, "VIEW Shown", nil},
		{steps, "VIEW WithLength", nil},
		{steps, "VIEW WithLength INVARIANT IsShort", []string{"h", "g"}},
		{steps, "VIEW Shown ACTION_CONSTRAINT Keeps", []string{"g"}},
		{`g = 0 /\ ` + steps, "VIEW Shown", []string{"g"}},
		{`x' = g /\ g' = 1 /\ h' = Append(h, g)`, "VIEW Shown", []string{"g"}},
	} {
		body := "VARIABLES x, g, h\n" + `Init == x = 0 /\ g = 0 /\ h = <<>>` + "\nNext == " + test.next +
			"\nShown == x\nLength == Len(h)\nWithLength == <<x, Length>>\nIsShort == Length < 3\nKeeps == g' = g"
		path := writeModule(t, body, test.config)
		var got []string
		if sys := must(tla.Load(path, tla.Options{})).System(); sys.HasFurtherViews() {
			got = sys.Source.Views.Further[0].Variables
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s with %s: the further view has %v, want %v", test.next, test.config, got, test.want)
		}
		if must(tla.Load(path, tla.Options{LikeTLC: true})).System().HasFurtherViews() {
			t.Errorf("%s with %s: TLC's reading has a further view", test.next, test.config)
		}
	}
}
