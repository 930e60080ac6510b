package cli

import (
	"os"
	"path/filepath"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

const proveTickets = "prove Tickets.tla --invariant TypeOK --invariant Issued"

func ticketsWorkspace(t *testing.T) {
	t.Helper()
	workspace(t, map[string]string{
		"Tickets.cfg": "CONSTANTS Procs = {a, b} Spare = {b} Both = {b, c} Boss = a Step = 1 Half = 1 Limit = 4 Name = \"n\" INIT Init NEXT Next CHECK_DEADLOCK FALSE",
		"Tickets.tla": `---- MODULE Tickets ----
EXTENDS Integers, FiniteSets, TLC
CONSTANTS Procs, Spare, Both, Boss, Step, Half, Limit, Name
ASSUME Step > 0 /\ Half <= 2 * Limit
VARIABLES next, ticket
Init == next = 1 /\ ticket = [p \in Procs |-> 0]
Take(p) == ticket' = [ticket EXCEPT ![p] = next] /\ next' = next + Step
Stuck == next < 0 /\ UNCHANGED <<next, ticket>>
Late == next > 50 /\ UNCHANGED <<next, ticket>>
Next == Stuck \/ Late \/ \E p \in Procs : Take(p)
TypeOK == next \in Nat /\ ticket \in [Procs -> Nat]
Issued == \A p \in Procs : ticket[p] < next
Few == Cardinality({p \in Procs : ticket[p] > 0}) < 3
Small == next < 10 * 10
Large == next < 100 * 100 * 100
Cube == next * next * next * next * next >= next
Quotient == 1 \div (40 - next) >= 0
Printable == ToString(next) # ""
Indexed == Printable /\ <<1, 2, 3, 4, 5, 6>>[next + 1] > 0
Scaled == next * 100000000 >= 0
Before == Scaled /\ next # 17
Within == next * 100000000 # 1700000000
Endless == \E n \in Nat : n > next
====
`})
}

func TestProveWithoutBounds(t *testing.T) {
	testtier.Long(t)
	ticketsWorkspace(t)
	for _, c := range []struct {
		flags string
		code  judge.Code
		want  []string
	}{
		{"--strict -v", judge.OK, []string{"invariants proved (exit 0)", "with no bound on integers or sequences.", "never enabled: Stuck verified"}},
		{"--json", judge.OK, []string{`"verdict":"holds"`, `"max_int":3`, `"unbounded":{"proved":true`}},
		{"--max-int 3", judge.OK, []string{"proved within bounds"}},
		{"--max-length 3", judge.OK, []string{"proved within bounds"}},
		{"--invariant Endless", judge.OK, []string{"invariants proved (exit 0)"}},
		{"--invariant Large", judge.Inconclusive, []string{"proved within bounds", "leaves 1 obligation open, which may be true or false: Take preserves Large.",
			"A search found no counterexample with bounds"}},
		{"--invariant Small", judge.Safety, []string{"Take does not preserve Small", "next = 99"}},
		{"--check Small --json", judge.Safety, []string{`"verdict":"not-proved"`, `"max_int":192`}},
		{"--check Small --max-int 3", judge.OK, []string{"proved within bounds"}},
		{"--check Quotient", judge.Safety, []string{"Quotient has an evaluation error", "next = 40"}},
		{"--check Indexed", judge.Safety, []string{"Indexed has an evaluation error", "next = 6"}},
		// An overflow is no counterexample.
		{"--check Cube --json", judge.Inconclusive, []string{`"max_int":3`, `"open":[{"obligation":"implication","formula":"Cube"}]`}},
		// It does not hide one either.
		{"--check Before --full", judge.Safety, []string{"Before does not follow", "next = 17"}},
		{"--invariant Before --full", judge.Safety, []string{"Take does not preserve Before", "next = 16"}},
		{"--check Within --full", judge.Safety, []string{"Within does not follow", "next = 17"}},
		{"--check Printable", judge.Inconclusive, []string{"proved within bounds", "Tickets.tla:18", "cannot use the operator ToString"}},
		{"--any Procs --any Step --any Procs", judge.OK, []string{"proved (exit 0)", "any Procs, Spare = {b}, any Step",
			"for any nonempty finite set Procs of new model values and any integer Step, provided that Step > 0."}},
		{"--any Procs,Spare,Boss", judge.OK, []string{`Procs of new model values, any Boss \in Procs and any Spare \in SUBSET Procs.`}},
		{"--any Procs,Spare,Half --json", judge.OK, []string{`"members":{"Spare":"SUBSET Procs"},"fixed":["Limit"]`}},
		{"--any Half", judge.OK, []string{"for any integer Half, provided that Half <= 2 * Limit, where Limit stays 4."}},
		{"--any Procs,Step --json", judge.OK, []string{`"sets":["Procs"],"integers":["Step"],"assumptions":["Step > 0"]`}},
		{"--any Procs --check Few", judge.Inconclusive, []string{"incomplete; 1 of 1 invariant proved; proved only for the configured Procs (exit 3)", "Procs = {a, b}", "the lemmas imply Few"}},
	} {
		stdout, _ := runLine(t, c.code, proveTickets+" "+c.flags)
		wantText(t, flat(stdout), c.want...)
	}
	for flags, want := range map[string]string{
		"--any procs": "name one of Procs", "--any next": "no such constant", "--any Name": "neither an integer nor", "--any Procs,Both": "both contain b",
		"--any Boss": "also name the set",
	} {
		_, stderr := runLine(t, judge.BadConfig, proveTickets+" "+flags)
		wantText(t, flat(stderr), want)
	}
	_, stderr := runLine(t, judge.Usage, proveTickets+" --any Procs --max-int 3")
	wantText(t, stderr, "omit --max-int")
}

// TestProveAtALimit has a type that only the prover without bounds accepts, and an invariant that it cannot decide in time.
func TestProveAtALimit(t *testing.T) {
	workspace(t, map[string]string{
		"Seats.cfg": "INIT Init NEXT Next INVARIANT Shared CHECK_DEADLOCK FALSE",
		"Seats.tla": `---- MODULE Seats ----
EXTENDS Integers
VARIABLES ticket, seat
Init == ticket = 0 /\ seat = [g \in 1..16 |-> 1]
Next == ticket' = ticket + 2 /\ UNCHANGED seat
TypeOK == ticket \in {2 * k : k \in Nat} /\ seat \in [1..16 -> 1..15]
Shared == \E g, h \in 1..16 : g # h /\ seat[g] = seat[h]
====
`})
	runToTimeout(t, "prove Seats.tla --invariant TypeOK", "The proof without bounds stopped", "raise --timeout")
}

// TestProveAtALimitBeyondTheBounds has a bounded proof that ends at once, and a case beyond the bounds that no prover decides in time.
func TestProveAtALimitBeyondTheBounds(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{
		"Seats.cfg": "INIT Init NEXT Next INVARIANT Shared CHECK_DEADLOCK FALSE",
		"Seats.tla": `---- MODULE Seats ----
EXTENDS Integers
VARIABLES ticket, seat
Init == ticket = 0 /\ seat = [g \in 1..16 |-> 1]
Next == ticket' = ticket + 1 /\ UNCHANGED seat
TypeOK == ticket \in Nat /\ seat \in [1..16 -> 1..15]
Shared == ticket > 4 => \E g, h \in 1..16 : g # h /\ seat[g] = seat[h]
====
`})
	runToTimeout(t, "prove Seats.tla --invariant TypeOK", "A limit stopped the check of values beyond the bounds", "raise --timeout")
}

func TestProveWritesScripts(t *testing.T) {
	testtier.Long(t)
	ticketsWorkspace(t)
	count := func(kind string) int {
		files, _ := filepath.Glob("smt/Tickets.*." + kind + ".smt2")
		return len(files)
	}
	const first = "smt/Tickets.0001.obligation.smt2"
	runLine(t, judge.Safety, proveTickets+" --check Small --smtlib smt")
	wantText(t, readText(t, first), `; mc prove: open: "the lemmas imply Small"`, "(check-sat)")
	proved := count("refutation")
	runLine(t, judge.OK, proveTickets+" --smtlib smt")
	if proved == 0 || count("obligation") != proved || count("refutation") != proved {
		t.Errorf("the second run left %d obligations and %d refutations, want %d of each", count("obligation"), count("refutation"), proved)
	}
	if err := os.WriteFile(first, []byte("notes"), 0o666); err != nil {
		t.Fatal(err)
	}
	_, stderr := runLine(t, judge.IO, proveTickets+" --smtlib smt")
	wantText(t, stderr+readText(t, first), "is not a script that mc wrote", "notes")
}
