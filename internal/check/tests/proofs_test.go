package check_test

import (
	"errors"
	"os"
	"regexp"
	"strings"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

var lockSuite = map[string]string{
	"specs/Lock.tla": `---- MODULE Lock ----
CONSTANT Procs
VARIABLES locked, inside
Init     == locked = FALSE /\ inside = {}
Enter(p) == ~locked /\ locked' = TRUE /\ inside' = inside \cup {p}
Leave(p) == p \in inside /\ locked' = FALSE /\ inside' = inside \ {p}
Next     == \E p \in Procs : Enter(p) \/ Leave(p)
TypeOK     == locked \in BOOLEAN /\ inside \in SUBSET Procs
Mutex      == \A p, q \in inside : p = q
LockIsHeld == inside # {} => locked
====
`,
	"specs/Lock.cfg": "CONSTANT Procs = {a, b}\nINIT Init\nNEXT Next\nINVARIANT Mutex\nCHECK_DEADLOCK FALSE\n",
	"deep/Count.tla": `---- MODULE Count ----
EXTENDS Integers
VARIABLES x, y
Start  == x = 0 /\ y = 0
Step   == x' = x + 1 /\ y' = IF x * x = 2 THEN 1 ELSE y
Typed  == x \in Nat /\ y \in Nat
Safe   == y = 0
====
`,
	"deep/Count.cfg":    "INIT Start\nNEXT Step\nINVARIANT Safe\nCHECK_DEADLOCK FALSE\n",
	"deep/count.yaml":   "name: count\nmodel: Count.tla\nprove: {inductive: [Typed, Safe]}\n",
	"specs/search.yaml": "name: search\nmodel: Lock.tla\n",
	"specs/mutex.yaml": `name: mutex
title: At most one process is inside.
model: Lock.tla
prove:
  inductive: [TypeOK, Mutex, LockIsHeld]
  parameters: {Procs: {given: the processes}}
`,
}

func TestProofIsASpec(t *testing.T) {
	testtier.Long(t)
	const weak, unlocked = ", LockIsHeld]|]", `~locked /\ |`
	for _, c := range []struct {
		edit, command string // edit is OLD|NEW
		code          judge.Code
		output, file  string // a pattern, and a file that it applies to instead of the output
	}{
		{"", "check specs", judge.OK, `^2 specs, all as expected.* ok search .* ok mutex 1 of 1 invariant proved for the processes \{a, b\} \(proof, .*\) At most one process is inside\. Not checked: other bounds and settings For`, ""},
		{"prove:|limits: {states: 100}\nprove:", "check specs", judge.OK, `ok mutex 1 of 1 invariant proved for .*; ignored: the limit on states`, ""},
		{"  parameters|  #", "check specs", judge.OK, `ok mutex 1 of 1 invariant proved for Procs = \{a, b\} `, ""},
		{"", "check specs --json", judge.OK, `"mc.result/2".*"mc.proof/1".*"verdict":"holds"`, ""},
		{"", "check specs/mutex.yaml --set Procs={a}", judge.OK, `At most one process is inside, for the processes \{a\}`, ""},
		{"  param|  any: [Procs]\n  param", "check specs/mutex.yaml", judge.OK, `is inside, for any Procs`, ""},
		{"", "prove specs/Lock.tla", judge.OK, `^mutex: 1 of 1 invariant proved \(`, ""},
		{"", "prove specs", judge.OK, `only 1 of the 2 specs state a proof.* mutex: 1 of 1 invariant proved \(`, ""},
		{"", "prove specs/Lock.tla --invariant TypeOK", judge.Safety, `^Lock: not proved`, ""},
		{"", "prove specs/search.yaml specs/mutex.yaml", judge.Usage, `name the inductive invariant of search`, ""},

		{weak, "check specs", judge.Safety, `FAILS mutex .* Enter does not preserve Mutex \(specs.Lock.tla:9\) ok search .* No search found an unexpected violation`, ""},
		{weak, "check specs --report junit=r.xml", judge.Safety, `<failure.*Enter does not preserve Mutex`, "r.xml"},
		{weak, "check specs -o out/", judge.Safety, `"mc.trace`, "out/mutex.1.json"},
		{weak, "check specs --shard 1/2", judge.Safety, `^mutex: not proved`, ""},
		{unlocked, "check specs", judge.Safety, `FAILS search .* not checked mutex skipped.* Counterexample `, ""},
		{weak, "check specs --max-states 1", judge.Safety, `FAILS mutex .* Enter does not preserve Mutex .* incomplete search`, ""},
		{`~locked /|(CHOOSE q \in {} : TRUE) /`, "check specs", 75, `not checked mutex skipped, because search has an evaluation error`, ""},
		{unlocked, "check specs --json", judge.Safety, `"mc.proof/1".*"verdict":"inconclusive"`, ""},

		// Safe is true, but the proof without bounds cannot show that no square is 2.
		{"", "check specs deep", judge.Inconclusive, `incomplete count 1 of 1 invariant proved within bounds.* No search found an unexpected violation.* open, .*: Step preserves Safe.* raise max_int`, ""},
		{"", "prove deep", judge.Inconclusive, `choose them with --max-int`, ""},
		{"", "prove deep --max-int 3", judge.OK, `proved within bounds`, ""},
		{"", "prove deep/Count.tla --invariant Typed --invariant Safe", judge.Inconclusive, `proved within bounds.* choose them with --max-int`, ""},
		{"Safe]}|Safe]}\nexpect: {Safe: holds-within-bounds}", "check specs deep", judge.OK, `ok count 1 of 1 invariant proved within bounds`, ""},
		{"Typed, Safe]}|Typed]}\ncheck: [Typed]", "check specs deep/count.yaml", judge.OK, `1 of 1 invariant proved; not checked here: Safe`, ""},
		{"", "check specs --deadlock", judge.Inconclusive, `no result for deadlock`, ""},

		{"", "check specs --never TRUE", judge.Usage, `a proof cannot check the predicate`, ""},
		{"", "check specs/mutex.yaml --dir run", judge.Usage, `mutex is a proof`, ""},
		{"", "simulate specs/mutex.yaml", judge.Usage, `mutex.yaml:\d+.* states a proof`, ""},
		{"", "replay specs/mutex.yaml", judge.Usage, `states a proof`, ""},
		{"[TypeOK, Mutex, LockIsHeld]|[]", "check specs", judge.Usage, `must name an inductive invariant`, ""},
		{"{Procs: {|{Nodes: {", "check specs", judge.Usage, `has no constant Nodes`, ""},
		{"  inductive|  inductiv", "prove specs/Lock.tla", judge.Usage, `mutex.yaml:5.*inductive`, ""},
	} {
		t.Chdir(t.TempDir())
		if err := errors.Join(os.Mkdir("specs", 0o777), os.Mkdir("deep", 0o777)); err != nil {
			t.Fatal(err)
		}
		old, replacement, _ := strings.Cut(c.edit, "|")
		for name, text := range lockSuite {
			if err := os.WriteFile(name, []byte(strings.Replace(text, old, replacement, 1)), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		var out strings.Builder
		code := cli.Main(suite.Suite{}, strings.Fields(c.command), &out, &out)
		text := out.String()
		if c.file != "" {
			data, _ := os.ReadFile(c.file) // A missing file matches no pattern.
			text = string(data)
		}
		if code != c.code || !regexp.MustCompile(c.output).MatchString(strings.Join(strings.Fields(text), " ")) {
			t.Errorf("%s after %q: exit code %d, want %d and %q\n%s", c.command, c.edit, code, c.code, c.output, text)
		}
	}
}
