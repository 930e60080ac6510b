package cli

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/traces/render"
)

const coinModule = `---- MODULE Coin ----
EXTENDS Integers
VARIABLES side, score
Init == side \in {"heads", "edge"} /\ score = [p \in {"ann", "bob"} |-> 0]
Toss == side' \in {"heads", "tails"} /\ UNCHANGED score
Win(p, s) == side = "heads" /\ score' = [score EXCEPT ![p] = @ + 1] /\ UNCHANGED side
Divide == score["bob"] = 3 /\ score' = [p \in DOMAIN score |-> 1 \div score[p]] /\ UNCHANGED side
Next == Toss \/ Divide \/ \E p \in {"ann", "bob"} : Win(p, {1, 2})
NoTails == side # "tails"
Low == score["ann"] < 2
Rises == [][score'["bob"] = score["bob"]]_score
Ends == <>(side = "tails")
====
`

func writeText(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestScriptsOfModules(t *testing.T) {
	testtier.Long(t)
	const evaluationError judge.Code = 75
	workspace(t, map[string]string{"Coin.tla": coinModule, "Coin.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\nPROPERTY Ends Rises\nCHECK_DEADLOCK FALSE\n"})
	for _, c := range []struct {
		spec string
		code judge.Code
		text string
	}{
		{`steps: [{do: Toss, expect: {side: tails}}]`, judge.OK, "runs as written"},
		{`steps: [{do: Toss}, {do: 'Win("ann",{2,1})', expect: {score: {ann: 1}}}]`, judge.OK, "runs as written"},
		{`steps: ['do Win("ann", {1, 2})', {look: , expect: {score: '[bob|->0, ann|->1]'}}]`, judge.OK, "runs as written"},
		{`steps: [{do: Toss, expect: {side: edge}}]`, judge.Unmet, "side: want edge"},
		{`steps: [{do: Toss, expect: {score: {eve: 0}}}]`, judge.Unmet, "no such entry"},
		{`steps: [{do: Toss, expect: {side: tails}}, {do: 'Win("ann", {1, 2})'}]`, judge.Unmet, `side = "heads" is false`},
		{"check: [Low]\nsteps: [{do: Win}, {do: Win, expect: {score: {bob: 2}}}]", judge.Safety, "FAILS (2 steps) Low"},
		{"check: [NoTails]\nsteps: [{do: Toss, expect: {side: heads}}, {do: Win}]", judge.Safety, "FAILS (1 step) NoTails"},
		{"check: [NoTails]\nexported: true\nsteps: [{do: Toss}, {look: , expect: {side: heads}}, {do: Win}]", judge.OK, "runs as written"},
		{"check: [NoTails]\nexported: true\nsteps: [{do: Toss}, {do: Win}]", judge.Safety, "NoTails"},
		{`steps: [{do: 'Win("bob", {1, 2})'}]`, judge.Liveness, "Rises"},
		{"check: [Ends]\nsteps: [{do: Toss}]", judge.Inconclusive, "Ends"},
		{"without: [Toss]\nsteps: [{do: Toss}]", judge.Unmet, "not enabled"},
		{`steps: [{do: Win}, {do: Win}, {do: Win}, {do: Divide}]`, evaluationError, "Coin.tla:7"},
		{`steps: [{do: Tos}]`, judge.Usage, "Toss"},
		{`steps: [{do: Win ann}]`, judge.Usage, "in parentheses"},
		{`steps: [settle]`, judge.Usage, "unknown command"},
		{`steps: [{look: , expect: {sid: heads}}]`, judge.Usage, "unknown variable"},
		{`steps: [{look: , expect: {side: [a, b]}}]`, judge.Usage, "in quotes"},
	} {
		writeText(t, "coin.yaml", "name: coin\nmodel: Coin.tla\n"+c.spec)
		out, errors := runLine(t, c.code, "check -q coin.yaml")
		if !strings.Contains(flat(out+errors), c.text) {
			t.Errorf("%s: want %q in:\n%s", c.spec, c.text, out+errors)
		}
	}
}

func TestScriptRunsOnAnAlgorithmAndItsEditedTranslation(t *testing.T) {
	workspace(t, map[string]string{"P.cfg": "SPECIFICATION Spec\nINVARIANT Low\n", "p.yaml": "name: p\nmodel: P.tla\nsteps: [do A]\n", "P.tla": `---- MODULE P ----
EXTENDS Integers
(* --algorithm p
variable x = 0;
begin A: x := x + 1;
end algorithm; *)
\* BEGIN TRANSLATION
VARIABLES x, pc
vars == <<x, pc>>
Init == x = 0 /\ pc = "A"
A == pc = "A" /\ x' = x + 5 /\ pc' = "Done"
Terminating == pc = "Done" /\ UNCHANGED vars
Next == A \/ Terminating
Spec == Init /\ [][Next]_vars
\* END TRANSLATION
Low == x < 3
====
`})
	out, _ := runLine(t, judge.Inconclusive, "check -q p.yaml")
	wantText(t, flat(out), "different results")
}

// An automaton has the states 0 to 5, of which the last violates the invariant.
type automaton struct {
	starts []int
	next   [2][6][]int // by action and state
}

func randomAutomaton(r *rand.Rand) (a automaton) {
	a.starts = r.Perm(5)[:1+r.IntN(2)]
	for action := range a.next {
		for state := range a.next[action] {
			a.next[action][state] = r.Perm(5 + r.IntN(2))[:r.IntN(4)]
		}
	}
	return a
}

func (a automaton) module() string {
	set := func(states []int) string {
		return "{" + strings.ReplaceAll(strings.Trim(fmt.Sprint(states), "[]"), " ", ", ") + "}"
	}
	text := "---- MODULE Auto ----\nEXTENDS Integers\nVARIABLE x\nInit == x \\in " + set(a.starts) + "\n"
	for action, row := range a.next {
		var sets []string
		for _, states := range row {
			sets = append(sets, set(states))
		}
		text += fmt.Sprintf("A%d == x' \\in <<%s>>[x + 1]\n", action, strings.Join(sets, ", "))
	}
	return text + "Next == A0 \\/ A1\nSafe == x # 5\n====\n"
}

// try takes the actions from a state in every way. An expected state of -1 allows any state.
func (a automaton) try(state int, actions, expected []int) (passes, violates bool) {
	passes, violates = len(actions) == 0, state == 5
	for i := 0; len(actions) > 0 && i < len(a.next[actions[0]][state]); i++ {
		next := a.next[actions[0]][state][i]
		p, v := a.try(next, actions[1:], expected[1:])
		passes, violates = passes || p && slices.Contains([]int{-1, next}, expected[0]), violates || v
	}
	return passes, violates
}

func TestScriptsFollowEveryChoice(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{"Auto.cfg": "INIT Init\nNEXT Next\nINVARIANT Safe\nCHECK_DEADLOCK FALSE\n"})
	r, seen := rand.New(rand.NewPCG(1, 0)), map[judge.Code]bool{}
	for range 60 {
		a, script := randomAutomaton(r), "name: auto\nmodel: Auto.tla\nsteps:\n"
		var actions, expected []int
		for i := range 1 + r.IntN(4) {
			actions, expected = append(actions, r.IntN(2)), append(expected, max(r.IntN(15)-10, -1))
			if script += fmt.Sprintf("  - do: A%d\n", actions[i]); expected[i] >= 0 {
				script += fmt.Sprintf("    expect: {x: %d}\n", expected[i])
			}
		}
		var passes, violates bool
		for _, start := range a.starts {
			p, v := a.try(start, actions, expected)
			passes, violates = passes || p, violates || v
		}
		writeText(t, "Auto.tla", a.module())
		writeText(t, "auto.yaml", script)
		want := judge.OK
		if violates {
			want = judge.Safety
		} else if !passes {
			want = judge.Unmet
		}
		seen[want] = true
		if runLine(t, want, "check -q auto.yaml -o run.json"); t.Failed() {
			t.Fatalf("%s%s", a.module(), script)
		}
		if !passes && !violates {
			continue
		}
		runLine(t, judge.OK, "show run.json -o exported.yaml")
		runLine(t, judge.OK, "check -q exported.yaml -o again.json")
		if got, want := statesOf(t, "again.json"), statesOf(t, "run.json"); !slices.Equal(got, want) {
			t.Fatalf("the exported script has the states %v, want %v\n%s%s", got, want, a.module(), readText(t, "exported.yaml"))
		}
	}
	if len(seen) != 3 {
		t.Errorf("the scripts had only the exit codes %v", seen)
	}
}

func statesOf(t *testing.T, file string) (states []string) {
	f, err := render.Read(strings.NewReader(readText(t, file)))
	if err != nil {
		t.Fatal(err)
	}
	for i := range f.States() {
		states = append(states, string(f.Frame(i).State))
	}
	return states
}

func TestExportedScriptFindsItsFiles(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{"specs/Coin.tla": coinModule, "specs/Other.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\n", "traces/.keep": "", "out/deep/.keep": ""})
	const check = "check -q specs/Coin.tla --config specs/Other.cfg --without Divide "
	runLine(t, judge.Safety, check+"-o traces/t.json")
	runLine(t, judge.Safety, check+"-o out/direct.yaml")
	runLine(t, judge.OK, "show traces/t.json -o out/deep/s.yaml")
	script, _ := runLine(t, judge.OK, "show traces/t.json --format script")
	writeText(t, "here.yaml", script)
	for _, file := range []string{"out/direct.yaml", "out/deep/s.yaml", "here.yaml"} {
		runLine(t, judge.OK, "check -q "+file)
	}
	// Without the module, the export cannot tell which steps have a choice.
	writeText(t, "specs/Coin.tla", "")
	runLine(t, judge.OK, "show traces/t.json -o whole.yaml")
	writeText(t, "specs/Coin.tla", coinModule)
	runLine(t, judge.OK, "check -q whole.yaml")
}

func TestExportedDeadlockIsExpected(t *testing.T) {
	workspace(t, map[string]string{"Stop.tla": "---- MODULE Stop ----\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x' \\in {0, 1}\n====\n", "Stop.cfg": "INIT Init\nNEXT Next\n"})
	runLine(t, judge.Deadlock, "check -q Stop.tla -o stop.yaml")
	runLine(t, judge.OK, "check -q stop.yaml")
	wantText(t, readText(t, "stop.yaml"), "deadlock: violated", "expect: {x: 1}")
}

func TestMinimizeKeepsTheChosenOutcomes(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{"Ladder.cfg": "INIT Init\nNEXT Next\nINVARIANT Low\n", "Ladder.tla": `---- MODULE Ladder ----
EXTENDS Integers
VARIABLES rung, noise
Init == rung = 0 /\ noise = 1
Climb == rung' \in {0, rung + 1} /\ UNCHANGED noise
Hum == \E d \in 0..9 : noise' = (noise * 10 + d) % 10000019 /\ UNCHANGED rung
Next == Climb \/ Hum
Low == rung < 8
====
`})
	runLine(t, judge.Safety, "simulate -q Ladder.tla --workers 1 -o walk.json --seed 1")
	runLine(t, judge.OK, "show walk.json --minimize -o least.json")
	if steps := len(statesOf(t, "least.json")) - 1; steps > 9 {
		t.Errorf("the minimized trace has %d steps, want about 8", steps)
	}
}
