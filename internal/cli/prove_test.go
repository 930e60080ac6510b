package cli

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

// The counter takes the values 0, 2, 4 and so on. NotThree is true but not inductive.
const (
	evenModule = `---- MODULE Even ----
EXTENDS Integers, Sequences, TLC
CONSTANTS Start, Nodes
VARIABLES x, last
ASSUME Start \in Int
Init == x = Start /\ last \in [Nodes -> {"new"}]
Add(n) == x' = x + 2 /\ last' = [last EXCEPT ![n] = "a \"b\""]
Stuck == x < 0 /\ UNCHANGED <<x, last>>
Next == Stuck \/ \E n \in Nodes : Add(n)
TypeOK == x \in Nat /\ last \in [Nodes -> {"new", "a \"b\""}]
IsEven == x % 2 = 0
NotThree == x # 3
Small == x < 1
Divides == 4 \div ((x - 2) * (x - 2)) # 100
Swaps == Permutations(Nodes)
Grows == [][x' >= x]_x
Done == TRUE
====
`
	evenConfig = "CONSTANTS Start = 0 Nodes = {a, b}\nINIT Init\nNEXT Next\nINVARIANT NotThree\nCHECK_DEADLOCK FALSE\n"
	proveEven  = "prove Even.tla --invariant TypeOK --invariant IsEven"
)

func evenWorkspace(t *testing.T, more map[string]string) {
	t.Helper()
	files := map[string]string{"Even.tla": evenModule, "Even.cfg": evenConfig}
	for name, text := range more {
		files[name] = text
	}
	workspace(t, files)
}

// flat joins the wrapped lines of a text.
func flat(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestProveVerdicts(t *testing.T) {
	testtier.Long(t)
	evenWorkspace(t, map[string]string{
		"More.cfg": "CONSTANTS Start = 0 Nodes = {a, b}\nINIT Init\nNEXT Next\nCONSTRAINT Small\nSYMMETRY Swaps\nPROPERTY Grows\nPOSTCONDITION Done\n"})
	for _, c := range []struct {
		line string
		code judge.Code
		want []string
	}{
		{proveEven, judge.Inconclusive, []string{"proved within bounds", "choose them with --max-int"}},
		{proveEven + " --max-int 3", judge.OK, []string{"Even: 1 of 1 invariant proved within bounds; Add may take x beyond the bounds (exit 0)", "implies NotThree", "up to 3 in magnitude (--max-int)", "never enabled: Stuck"}},
		{proveEven + " --max-int 9 --workers 1 -v", judge.OK, []string{"up to 9 in magnitude", "ok lemma IsEven, for Init and every action", "solver call"}},
		{proveEven + " --max-int 3 --strict", judge.Inconclusive, []string{"proved within bounds; Add may take x beyond the bounds (exit 3)", "--strict does not accept"}},
		{proveEven + " --max-int 3 --check none", judge.OK, []string{"It holds in executions", "not checked: NotThree"}},
		{proveEven + " --max-int 3 --check NotThree,Grows", judge.Inconclusive, []string{"implies NotThree", "no result for Grows"}},
		{proveEven + " --max-int 3 --check deadlock", judge.Inconclusive, []string{"no result for deadlock"}},
		{proveEven + " --max-int 3 --config More.cfg", judge.OK, []string{"ignored: CONSTRAINT Small, SYMMETRY Swaps", "not checked: PROPERTY Grows, POSTCONDITION Done, deadlock"}},
		{proveEven + " --set Start=1", judge.Safety, []string{"IsEven is false in an initial state", "initial state /\\ x = 1"}},
		{proveEven + " --set Start=10", judge.Inconclusive, []string{"vacuous", "no initial state within these bounds"}},
		{proveEven + " --check Small --full", judge.Safety, []string{"Small does not follow from the lemmas", "may be unreachable", "x = 2"}},
		{proveEven + " --invariant NotThree --check Divides", judge.Safety, []string{"Divides has an evaluation error", "Even.tla:14"}},
		{proveEven + " --timeout 1ns", judge.Inconclusive, nil},
		{proveEven + " --memory 1KiB", judge.Inconclusive, nil},
		{proveEven + " --set Start={}", judge.Assumption, nil},
		{"prove Even.tla --invariant TypeOK --invariant NotThree", judge.Safety, []string{
			"not proved, 1 failure (exit 12)", "FAILS Add does not preserve NotThree (Even.tla:12)", "Add does not preserve NotThree",
			"state (may be unreachable) /\\ x = 1", "at Even.tla:7 /\\ x' = 3", "x # 3 is false (Even.tla:12)"}},
	} {
		stdout, _ := runLine(t, c.code, c.line)
		wantText(t, flat(stdout), c.want...)
	}
}

func TestProveWithUncheckedProperties(t *testing.T) {
	const config, spec = "INIT Init NEXT Next INVARIANT Ind\n", "name: s\nmodel: Bit.tla\nconfig: Property.cfg\n"
	workspace(t, map[string]string{
		"Bit.tla": "---- MODULE Bit ----\nVARIABLE x\nInit == x = TRUE\nNext == x' = ~x\nInd == x \\in BOOLEAN\nStays == []x\nDone == FALSE\n====\n",
		"Bit.cfg": config, "Property.cfg": config + "PROPERTY Stays", "Post.cfg": config + "POSTCONDITION Done _POSSIBLE Ind",
		"default.yaml": spec, "invariant.yaml": spec + "check: [Ind]\n", "property.yaml": spec + "check: [Ind, Stays]\n", "deadlock.yaml": spec + "check: [deadlock]\n"})
	for _, c := range []struct {
		line string
		code judge.Code
		want string
	}{
		{"Bit.tla --strict", judge.OK, "not checked: deadlock"},
		{"Bit.tla --config Property.cfg --strict", judge.Inconclusive, "proved; PROPERTY Stays was not checked (exit 3)"},
		{"Bit.tla --config Property.cfg --strict --check Ind", judge.OK, "not checked: Stays"},
		{"Bit.tla --config Post.cfg --strict", judge.Inconclusive, "proved; POSTCONDITION Done was not checked; _POSSIBLE Ind was not checked (exit 3)"},
		{"default.yaml", judge.OK, "not checked: PROPERTY Stays"},
		{"default.yaml --strict", judge.Inconclusive, "--strict does not accept"},
		{"invariant.yaml --strict", judge.OK, "not checked: Stays"},
		{"property.yaml", judge.Inconclusive, "no result for Stays"},
		{"property.yaml --check Ind", judge.OK, "not checked: Stays"},
		{"property.yaml --check none", judge.OK, "any length. not checked: Stays"},
		{"deadlock.yaml", judge.Inconclusive, "no result for deadlock"},
	} {
		stdout, _ := runLine(t, c.code, "prove --invariant Ind "+c.line)
		wantText(t, flat(stdout), c.want)
	}
}

func TestProveRefusesBadInput(t *testing.T) {
	const spec = "name: s\nmodel: Even.tla\n"
	evenWorkspace(t, map[string]string{
		"go.yaml": "name: go\nmodel: kafka\n", "without.yaml": spec + "without: [Add]\n", "never.yaml": spec + "never: x = 5\n",
		"violated.yaml": spec + "expect: {NotThree: violated}\n", "controls.yaml": spec + "controls: {odd: {set: {Start: 1}}}\n"})
	for line, want := range map[string]string{
		"prove Even.tla":                    "name the inductive invariant of Even with --invariant",
		proveEven + " --max-length=-1":      "cannot be negative",
		proveEven + " --report junit":       "needs a file name",
		"prove go.yaml --invariant I":       "go.yaml:2:8: mc prove needs a TLA+ module, and kafka is a model in Go",
		"prove without.yaml --invariant I":  "cannot use without",
		"prove never.yaml --invariant I":    "cannot check the predicate",
		"prove violated.yaml --invariant I": "a proof can show only that NotThree holds",
		"prove controls.yaml --invariant I": "controls",
	} {
		_, stderr := runLine(t, judge.Usage, line)
		wantText(t, stderr, want)
	}
	_, stderr := runLine(t, judge.BadModule, "prove Even.tla --invariant TypeOk")
	wantText(t, stderr, "TypeOk is not defined")
}

func TestProveSeveralSpecs(t *testing.T) {
	testtier.Long(t)
	evenWorkspace(t, map[string]string{
		"s/even.yaml":  "name: even\nmodel: ../Even.tla\nset: {Start: 2}\nlimits: {states: 5}\n",
		"s/exact.yaml": "name: exact\nmodel: ../Even.tla\nexpect: {NotThree: holds}\n",
		"s/odd.yaml":   "name: odd\nmodel: ../Even.tla\nset: {Start: 1}\n",
		"s/slow.yaml":  "name: slow\nmodel: ../Even.tla\nset: {Start: 10}\n"})
	const line = "prove s --invariant TypeOK --invariant IsEven --max-int 3"
	stdout, _ := runLine(t, judge.Safety, line+" --report junit=r.xml --report sarif=r.sarif --report markdown=r.md")
	wantText(t, flat(stdout), "ignored: the limit on states", "expects NotThree to hold without bounds", "1 of 4 proofs passed (exit 12)")
	wantText(t, readText(t, "r.xml"), `tests="8" failures="2" errors="4"`, "NotThree is violated after 1 step", `name="IsEven/Init" classname="odd"`, `line="11"`)
	wantText(t, readText(t, "r.sarif"), "odd/IsEven/Init: IsEven is false in an initial state")
	wantText(t, readText(t, "r.md"), "/\\ x = 1")

	stdout, _ = runLine(t, judge.Safety, line+" --json")
	var got []string
	for text := range strings.Lines(stdout) {
		var d document.Proof
		if err := json.Unmarshal([]byte(text), &d); err != nil {
			t.Fatal(err)
		}
		got = append(got, d.Spec+" "+d.Verdict+" "+judge.Code(d.ExitCode).String())
	}
	want := []string{"even holds-within-bounds " + judge.OK.String(), "exact holds-within-bounds " + judge.Inconclusive.String(),
		"odd not-proved " + judge.Safety.String(), "slow vacuous " + judge.Inconclusive.String()}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestFailedStepOpensAsATrace(t *testing.T) {
	testtier.Long(t)
	evenWorkspace(t, map[string]string{"s.yaml": "name: s\nmodel: Even.tla\nlimits: {depth: 2}\nexpect: {NotThree: holds-within-bounds}\n"})
	const note = "not a counterexample of the model"
	// The second lemma is an expression, which a trace cannot name as its property.
	for _, lemma := range []string{"NotThree", "x#3"} {
		runLine(t, judge.Safety, "prove Even.tla --invariant TypeOK --invariant "+lemma+" -o step.json")
		stdout, _ := runLine(t, judge.OK, "replay step.json")
		wantText(t, flat(stdout), note, "start state (may be unreachable) /\\ x = 1", "x' = 3", "Replay succeeded")
	}
	stdout, _ := runLine(t, judge.OK, "eval --trace step.json --step 0 x")
	wantText(t, stdout, "1")
	stdout, _ = runLine(t, judge.OK, "explore --text step.json")
	wantText(t, flat(stdout), note, "x' = 3")
	runLine(t, judge.OK, "show step.json -o step.html")
	wantText(t, readText(t, "step.html"), note)

	// A failure in an initial state is an ordinary counterexample.
	runLine(t, judge.Safety, proveEven+" --set Start=1 -o step.json")
	if stdout, _ = runLine(t, judge.OK, "replay step.json"); strings.Contains(stdout, "unreachable") {
		t.Errorf("an initial state is called unreachable:\n%s", stdout)
	}
	runLine(t, judge.OK, proveEven+" --max-int 3 -o step.json")
	if _, err := os.Stat("step.json"); err == nil {
		t.Error("a successful proof left the trace of an earlier failure")
	}

	// A suite does not take the step for a regression of the model.
	runLine(t, judge.Safety, "prove Even.tla --invariant TypeOK --invariant NotThree --invariant Small -o testdata/mc/")
	runLine(t, judge.Safety, "prove Even.tla --invariant TypeOK --invariant NotThree -o testdata/mc/")
	_, stderr := runLine(t, judge.OK, "check .")
	wantText(t, stderr, "skipped traces of mc prove", "Even.1.json")
}

func TestUnsavedStepNamesTheCause(t *testing.T) {
	workspace(t, map[string]string{"Pick.cfg": "INIT Init NEXT Next",
		"Pick.tla": "---- MODULE Pick ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == \\E n \\in Nat : x' = n\nInd == x \\in 0..2\n====\n"})
	_, stderr := runLine(t, judge.Safety, "prove Pick.tla --invariant Ind -o step.json")
	wantText(t, stderr, "a replay cannot list the steps", "Pick.tla:5", "Nat")
}

// TestProofsPage runs the example of docs/tla.md.
func TestProofsPage(t *testing.T) {
	page := strings.ReplaceAll(readText(t, "../../docs/tla.md"), "\r\n", "\n")
	block := func(language string) string {
		_, rest, _ := strings.Cut(page, "```"+language+"\n")
		text, _, _ := strings.Cut(rest, "```")
		return text
	}
	workspace(t, map[string]string{"Lock.tla": block("tla"), "Lock.cfg": block("cfg")})
	const line = "prove Lock.tla --invariant TypeOK --invariant Mutex"
	stdout, _ := runLine(t, judge.Safety, line)
	if diff := cmp.Diff(block("text"), stdout); diff != "" {
		t.Errorf("the page shows other output than mc prints:\n%s", diff)
	}
	stdout, _ = runLine(t, judge.OK, line+" --invariant LockIsHeld --strict")
	wantText(t, stdout, "Lock: 1 of 1 invariant proved (exit 0)")
	stdout, _ = runLine(t, judge.OK, line+" --invariant LockIsHeld --any Procs")
	wantText(t, flat(stdout), "for any nonempty finite set Procs")
}
