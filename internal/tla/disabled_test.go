package tla_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/tla"
	"mc/model/transition"
)

func firstState(sys *transition.System) (first transition.Ptr) {
	sys.Init(func(s transition.Ptr) {
		if first == nil {
			first = sys.Clone(s)
		}
	})
	return first
}

const disabledActions = `CONSTANTS P, Flag
VARIABLES n, box, y
Init == n = [p \in P |-> 3] /\ box = {} /\ y = 0
Small(p) == n[p] > 0 /\ n[p] < 3
Inc(p) == Small(p) /\ n' = [n EXCEPT ![p] = @ + 1] /\ UNCHANGED <<box, y>>
Receive(m) == box' = box \ {m} /\ UNCHANGED <<n, y>>
Off == Flag /\ UNCHANGED <<n, box, y>>
All == (\A p \in P : n[p] = y) /\ UNCHANGED <<n, box, y>>
Either == /\ y = 0
          /\ \/ y > 5 /\ y' = 1
             \/ y < 5 /\ y' = 2 /\ y' > n[CHOOSE p \in P : TRUE]
          /\ UNCHANGED <<n, box>>
Twice == y' = 1 /\ UNCHANGED <<n, box, y>>
Late == y' = 1 /\ UNCHANGED <<n, box>> /\ \E k \in {7} : k > 0 /\ y' = k
Set(v, to) == v' = to
Param == y' = 1 /\ Set(y, 2) /\ UNCHANGED <<n, box>>
Fine == y' \in {1, 2} /\ y' = 2 /\ UNCHANGED <<n, box>>
Guarded == UNCHANGED <<n, box, y>>
Next == \/ \E p \in P : Inc(p)
        \/ \E m \in box : Receive(m)
        \/ Off \/ All \/ Either \/ Twice \/ Late \/ Param \/ Fine
        \/ y > 0 /\ Guarded`

func TestDisabledActions(t *testing.T) {
	sys := must(tla.Load(writeModule(t, disabledActions, "CONSTANTS P = {a, b} Flag = FALSE"), tla.Options{})).System()
	list, omitted, err := sys.Source.Disabled(firstState(sys))
	if err != nil || omitted != 0 {
		t.Fatal(omitted, err)
	}
	var got []string
	for _, d := range list {
		got = append(got, fmt.Sprintf("%s, %s: %s", d.Text, d.Location, d.Reason))
	}
	want := []string{
		`Inc(a), Test.tla:6: n[p] < 3 is false, where p = a, n[p] = 3`,
		`Inc(b), Test.tla:6: n[p] < 3 is false, where p = b, n[p] = 3`,
		`Receive, Test.tla:22: \E m \in box : Receive(m) is false, where box = {}`,
		`Off, Test.tla:9: Flag is false`,
		`All, Test.tla:10: n[p] = y is false for p = a, where n[p] = 3, y = 0`,
		`Either, Test.tla:13: y' > n[CHOOSE p \in P : TRUE] is false, where y' = 2, n[CHOOSE p \in P : TRUE] = 3`,
		`Twice, Test.tla:15: UNCHANGED <<n, box, y>> is false, where y = 0, y' = 1`,
		`Late, Test.tla:16: y' = k is false, where k = 7, y' = 1`,
		`Param, Test.tla:18: Set(y, 2) is false, where y = 0`,
		`Guarded, Test.tla:24: y > 0 is false, where y = 0`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestDisabledActionsAreLimited(t *testing.T) {
	body := "VARIABLE x\nInit == x = 0\nA(i) == i = 70 /\\ x = 1 /\\ x' = i\nNext == \\E i \\in 1..80 : A(i)"
	sys := must(tla.Load(writeModule(t, body, ""), tla.Options{})).System()
	list, omitted, err := sys.Source.Disabled(firstState(sys))
	if err != nil || len(list) != 50 || omitted != 30 || list[49].Text != "A(70)" {
		t.Errorf("%d explained, %d omitted, %v", len(list), omitted, err)
	}
}

func TestTypedExpressions(t *testing.T) {
	sys := must(tla.Load(writeModule(t, disabledActions+"\nI == INSTANCE IOUtils\nRun == I!IOExec(<<\"true\">>)", "CONSTANTS P = {a, b} Flag = FALSE"), tla.Options{})).System()
	state, scope := firstState(sys), sys.Source.NewScope(false)
	for _, definition := range []string{"k == 1", "k == 2", `RECURSIVE F(_) F(i) == IF i = 0 THEN k ELSE i * F(i - 1)`} {
		if defined, err := scope.Define("<test>", definition); !defined || err != nil {
			t.Fatal(definition, defined, err)
		}
	}
	for text, want := range map[string]string{
		`n[a] + Cardinality(P)`:       "1 5",
		`F(3)`:                        "0 12",
		`{a : a \in {"new", "text"}}`: `0 {"new", "text"}`,
		`ENABLED Fine /\ ~Small(b)`:   "1 TRUE",
		`y' = y`:                      "2 TRUE",
		`n[1]`:                        "1 is outside the domain",
		`nn`:                          "<test>:1:1: semantic error: nn is not defined",
		`y''`:                         "cannot be primed",
		`[](y = 0)`:                   "temporal formula",
		`1 +`:                         "syntax error",
		`Run`:                         "IOExec",
		`LET J == INSTANCE Json IN J!JsonSerialize("out", 1)`: "JsonSerialize",
		`LET J == INSTANCE Json IN J!JsonDeserialize("in")`:   "JsonDeserialize",
	} {
		var got string
		e, err := scope.Compile("<test>", text)
		if err == nil {
			got, err = e.Value(state, state)
			got = fmt.Sprint(e.States, " ", got)
		}
		if err != nil && !strings.Contains(err.(*tla.Error).Error(), want) || err == nil && got != want {
			t.Errorf("%s: got %q, %v; want %q", text, got, err, want)
		}
	}
}
