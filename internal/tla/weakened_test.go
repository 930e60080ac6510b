package tla_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"mc/internal/base/builtin"
	"mc/internal/tla"
	"mc/model/transition"
)

var bankFiles = map[string]string{
	"Util.tla":     "---- MODULE Util ----\nEXTENDS Integers, FiniteSets, Sequences\nAtLeast(a, b) == a >= b\n====\n",
	"Abstract.tla": "---- MODULE Abstract ----\nEXTENDS Integers\nVARIABLE v\nLow == v < 7\n====\n",
	"Bank.cfg": `CONSTANTS Floor = 0 Cap = 5 Fixed = FALSE Mode = "old" Users = {u1}
INIT Init NEXT Next INVARIANTS Safe Refines Moves PROPERTY Steady`,
	"Bank.tla": `---- MODULE Bank ----
EXTENDS Util
CONSTANTS Floor, Cap, Fixed, Mode, Users
VARIABLES x, y
Init == x = Cap /\ y = <<Fixed, Mode, Users>>
Pay == x > 0 /\ x' = x - 2 /\ y' = y
Next == Pay
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
Solvent == AtLeast(x, Floor)
Safe == Solvent /\ (\A u \in Users : x <= Cap) /\ (Mode = "new" \/ Sum(x) # 4) /\ (Fixed => x # 1)
Off == Fixed \/ x # 2
A == INSTANCE Abstract WITH v <- x
Refines == A!Low
Moves == ENABLED Pay
Steady == [][x' < x]_<<x, y>>
Forms == LET f[i \in 1..2] == [a |-> {j \in SUBSET {i} : Cardinality(j) = x}]
         IN CASE [f EXCEPT ![1].a = @ \cup {}] = f -> SelectSeq(y, LAMBDA e : e = "a") = <<>> [] OTHER -> \E k \in DOMAIN y : ~y[k]
Live == WF_x(Pay) => (x = 1 ~> <>(x = CHOOSE n \in {m * 2 : m \in Nat} : TRUE))
====
`}

// editedBank loads bankFiles after applying pairs of old and new text.
func editedBank(t *testing.T, edits ...string) *transition.Source {
	dir, changed := t.TempDir(), edits == nil
	for name, text := range bankFiles {
		edited := strings.NewReplacer(edits...).Replace(text)
		changed = changed || edited != text
		if err := os.WriteFile(filepath.Join(dir, name), []byte(edited), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if !changed {
		t.Fatalf("%q changes nothing", edits)
	}
	return must(tla.Load(filepath.Join(dir, "Bank.tla"), tla.Options{})).System().Source
}

// Traces store these digests, so they must never change.
func TestPropertyDigestsAreStable(t *testing.T) {
	want := map[string]string{
		"CONSTRAINT or VIEW":       "e3b0c44298fc1c14",
		"the temporal assumptions": "e3b0c44298fc1c14",

		"Forms":   "455f4f676a4d38f6 b3712297d8ac1e08",
		"Live":    "0fbe1b9f3bcd6a8a",
		"Moves":   "6d0f8ef947396642",
		"Refines": "b1b559e9c1dc6008",
		"Safe":    "7566d6d1abb33288 1b60a6425acd969f d31c3fd9d0fc2a76 801c4a2f6fff2722 349a191eb00093db d6afa98d6e75aec8 ece55648fd462f8b 3bae0a4fb05b6d39 a20f970d7bae50ec",
		"Steady":  "4484da8df7b4b7b0",
	}
	for _, edits := range [][]string{nil, {"\n", "\r\n"}, {"---- MODULE", "\ufeff---- MODULE"}, {" == ", "  ==  (* comment *) "},
		{"<= Cap", `\leq (Cap)`, " # ", " /= "}, {"a >= b", `/\ a >= b`}, {"VARIABLES x, y", "VARIABLES y, x"}} {
		got := map[string]string{}
		for property, digests := range editedBank(t, edits...).PropertyDigests("Forms", "Live") {
			for _, d := range digests {
				got[property] = strings.TrimSpace(got[property] + " " + d.Digest)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("after %q, the digests differ:\n%s", edits, diff)
		}
	}
}

func TestWeakenedNamesTheDefinition(t *testing.T) {
	before := editedBank(t).PropertyDigests("Off", "Live")
	for _, c := range []struct{ property, old, new, want string }{
		{"Safe", "x > 0", "x > 1", ""},
		{"Safe", "AtLeast", "NoLess", ""},
		{"Safe", "x <= Cap", `x # 9 /\ x <= Cap`, ""},
		{"Safe", "Cap = 5", "Cap = 6", ""},
		{"Safe", "Fixed = FALSE", "Fixed = TRUE", ""},
		{"Safe", "x <= Cap", "x <= Cap + 1", "Safe"},
		{"Safe", `Solvent /\ `, "", "Solvent"},
		{"Safe", "a >= b", "a >= b - 1", "AtLeast"},
		{"Safe", "THEN 0", "THEN 5", "Sum"},
		{"Safe", "Floor = 0", "Floor = 0 Solvent = TRUE", "Solvent"},
		{"Safe", "Floor = 0", "Floor = 0 AtLeast <- TRUE", "AtLeast"},
		{"Safe", "Floor = 0", "Floor = -1", "Floor"},
		{"Safe", `"old"`, `"new"`, "Mode"},
		{"Safe", "{u1}", "{}", "Users"},
		{"Off", "Fixed = FALSE", "Fixed = TRUE", "Off"},
		{"Refines", "v < 7", "v < 8", "A!Low"},
		{"Refines", "v <- x", "v <- 0", "A!Low"},
		{"Moves", "x > 0", "x > 1", ""},
		{"Moves", "ENABLED Pay", `ENABLED (Pay \/ UNCHANGED x)`, "Moves"},
		{"Live", "WF_x", "WF_y", "Live"},
		{"Live", "WF_x", "WF_<<x, y>>", "Live"},
		{"CONSTRAINT or VIEW", "INIT", "VIEW Off INIT", "CONSTRAINT or VIEW"},
		{"CONSTRAINT or VIEW", "INIT", "CONSTRAINT Solvent INIT", "CONSTRAINT or VIEW"},
		{"Steady", "<<x, y>>", "<<y, x>>", ""},
		{"Steady", "<<x, y>>", "<<x>>", "Steady"},
		{"Steady", "x' < x", "x' <= x", "Steady"},
	} {
		settings := []string{"Floor", "Cap", "Fixed", "Mode", "Users", "Solvent", "AtLeast"}
		if got := editedBank(t, c.old, c.new).Weakened(c.property, before[c.property], settings, nil, nil); got != c.want {
			t.Errorf("%s after replacing %q by %q: got %q, want %q", c.property, c.old, c.new, got, c.want)
		}
	}
}

func TestReleasedDefinitionIsNotWeakened(t *testing.T) {
	const released, current, own = "x <= Cap", "Cap >= x", "x <= Cap + 1"
	files := fstest.MapFS{}
	for name, text := range bankFiles {
		files["released/1/"+name] = &fstest.MapFile{Data: []byte(text)}
		files[name] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(text, released, current))}
	}
	builtin.Mount(files)
	originals := []string{builtin.Path("Bank.tla")}
	copies := map[string]*transition.Source{released: editedBank(t), current: editedBank(t, released, current), own: editedBank(t, released, own)}
	for to, changed := range copies {
		if got := changed.Edits(originals, []string{"Safe"}).Redefined; (got != nil) != (to == own) {
			t.Errorf("the copy with %s redefines %v", to, got)
		}
		for from, recorded := range copies {
			got := changed.Weakened("Safe", recorded.PropertyDigests()["Safe"], nil, nil, originals)
			if want := from != to && (from == own || to == own); (got != "") != want {
				t.Errorf("from %s to %s: got %q", from, to, got)
			}
		}
	}
}

func TestPrimedConditionIsNoAction(t *testing.T) {
	with := func(limit string) *transition.Source {
		return editedBank(t, "Pay ==", "Big == x' > "+limit+"\nPay ==", "y' = y", "y' = IF Big THEN y ELSE <<>>", "[x' < x]", "[Big => x = 0]")
	}
	if got := with("9").Weakened("Steady", with("1").PropertyDigests()["Steady"], nil, nil, nil); got != "Big" {
		t.Errorf("the edit of Big is reported as %q", got)
	}
}
