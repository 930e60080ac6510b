package modestest

// This file lists the rows of the table, and writes the specification of a cell.

import (
	"strings"
	"text/template"

	"mc/internal/report/judge"
)

// A failure is a row of the table.
type failure struct {
	name     string
	config   string     // the lines of the configuration that check for the failure
	property string     // the violated property; empty for an error
	check    string     // the argument of --check that keeps the row's properties beside a goal
	code     judge.Code // of mc check; OK for a control row
	message  string     // a pattern for the report of TLC and mc tlc, and for mc's report of an error
}

const (
	safetyConfig = "INVARIANT Inv InitInv FanInv\nPROPERTY Starts Quiet FanStep\n"
	safetyNames  = "Inv,InitInv,FanInv,Starts,Quiet,FanStep,deadlock"
)

var failures = []failure{
	{"none", safetyConfig, "", safetyNames, judge.OK, ""},
	{"none with postconditions", safetyConfig + "POSTCONDITION Post Counted\n", "", safetyNames, judge.OK, ""},
	{"none with liveness", safetyConfig + "PROPERTY Live\n", "", safetyNames + ",Live", judge.OK, ""},
	{"assumption", "", "", "deadlock", judge.Assumption, `(?i)assumption .*is false`},
	{"initial predicate", "PROPERTY Starts\n", "Starts", "Starts", judge.Liveness, `Property .* is violated by the initial state`},
	{"invariant", "INVARIANT Inv\n", "Inv", "Inv", judge.Safety, `Invariant Inv is violated`},
	{"invariant in one initial state", "INVARIANT InitInv\n", "InitInv", "InitInv", judge.Safety, `Invariant InitInv is violated`},
	{"invariant in one successor", "INVARIANT FanInv\n", "FanInv", "FanInv", judge.Safety, `Invariant FanInv is violated`},
	{"action property", "PROPERTY Quiet\n", "Quiet", "Quiet", judge.Liveness, `Action property .* is violated`},
	{"action property in one step", "PROPERTY FanStep\n", "FanStep", "FanStep", judge.Liveness, `Action property .* is violated`},
	{"deadlock", "", "deadlock", "deadlock", judge.Deadlock, `Deadlock reached`},
	{"assertion", "", "", "deadlock", judge.Assertion, `the assertion of the table`},
	{"evaluation error", "", "", "deadlock", judge.Fault, `missing`},
	{"evaluation error in an invariant", "INVARIANT Partial\n", "", "Partial", judge.InvariantFault, `missing`},
	{"liveness", "PROPERTY Live\n", "Live", "Live", judge.Liveness, `Temporal propert.* violated`},
	{"postcondition", "POSTCONDITION Post\n", "Post", "", judge.Assumption, `(?i)postcondition .*false`},
	{"postcondition on the counts", "POSTCONDITION Counted\n", "Counted", "", judge.Assumption, `(?i)postcondition .*false`},
}

func (f *failure) isControl() bool { return f.code == judge.OK }

func (f *failure) hasPostcondition() bool { return strings.Contains(f.config, "POSTCONDITION") }

func (f *failure) hasLiveness() bool { return strings.Contains(f.config, "Live") }

// pauseMarker is the text that the action Beyond prints.
const pauseMarker = "pause here"

// decoy is an invariant that is violated before the failure of the row, under --continue.
const decoy = "Decoy"

// The counter n goes from 0 to 4. Unless a failure belongs to the start or the end of a check,
// only the expansion of a state with n = 3 shows it. The modifiers try to hide it:
//
//   - Shuffle changes only what SYMMETRY or VIEW ignores, so its steps lead to known states.
//     Those steps violate the action property, and form the only cycles that violate Live.
//   - The initial owner is neither the first nor the last member of its orbit.
//   - The constraint excludes the states that violate an invariant, and most initial states.
//   - Detour reaches n = 2 by a longer path, which a depth-first search takes first.
//   - A random choice rarely gives the value of pick that violates a property.
//   - Ballast fills the memory before the search reaches n = 2.
//   - Beyond adds the states at which a search stops. Under a time limit or an interrupt, it is
//     infinite, so the search stops on a machine of any speed.
var module = template.Must(template.New("").Parse(`---- MODULE M ----
EXTENDS Integers, TLC
CONSTANTS a, b, c
VARIABLES n, owner, bit, pick, load
vars == <<n, owner, bit, pick, load>>
P == {a, b, c}
Owns(p) == [q \in P |-> q = p]
Record == [present |-> 1]
ASSUME a {{if .Is "assumption"}}={{else}}#{{end}} b

Init == /\ n = 0 /\ owner = Owns(b) /\ bit = 0 /\ load = <<>>
        /\ pick \in 0..{{if or (.Is "invariant in one initial state") (.Has "constraint")}}150{{else}}0{{end}}
Move(to) == n' = to /\ bit' = 1 /\ pick' = 0 /\ UNCHANGED <<owner, load>>
Advance == n \in 0..2 /\ Move(n + 1)
Finish == /\ n = 3
{{- if .Is "deadlock"}} /\ FALSE{{end}}
{{- if .Is "assertion"}} /\ Assert(n # 3, "the assertion of the table"){{end}}
{{- if .Is "evaluation error"}} /\ Record[IF n = 3 THEN "missing" ELSE "present"] = 1{{end}}
          /\ n' = 4 /\ bit' = 1 /\ UNCHANGED <<owner, load>>
          /\ pick' \in 0..{{if .Is "invariant in one successor" "action property in one step"}}150{{else}}0{{end}}
Shuffle == /\ n \in 1..{{if .Is "deadlock"}}2{{else}}3{{end}} /\ UNCHANGED <<n, pick, load>>
           /\ {{if .Has "symmetry"}}\E p \in P : ~owner[p] /\ owner' = Owns(p){{else}}UNCHANGED owner{{end}}
           /\ bit' = {{if and (.Has "symmetry") (not (.Has "view"))}}bit{{else}}1 - bit{{end}}
Rest == n \in {4, 21} /\ UNCHANGED vars
Detour == n \in {0, -2, -1} /\ Move(CASE n = 0 -> -2 [] n = -2 -> -1 [] n = -1 -> 2)
{{- if .Ballast}}
Ballast == \/ n = 0 /\ pick = 0 /\ n' = -9 /\ UNCHANGED <<owner, bit>>
              /\ {{.Ballast}}
           \/ n = -9 /\ n' = 1 /\ bit' = 1 /\ pick' = 0 /\ load' = <<>> /\ UNCHANGED owner
{{- end}}
{{- if .Stops}}
Beyond == \/ n = 2 /\ Move(10)
          \/ /\ n {{if .IsInfinite}}>= 10{{else}}\in 10..20{{end}} /\ n' = n + 1 /\ UNCHANGED <<owner, bit, pick>>
             /\ IF n = 12 THEN {{if .Has "exit"}}TLCSet("exit", TRUE){{else}}PrintT("` + pauseMarker + `"){{end}} ELSE TRUE
             /\ load' = {{if .Has "memory"}}IF n < 12 THEN load ELSE [i \in 1..200000 |-> n]{{else}}load{{end}}
{{- end}}
Progress == {{if .Stops}}Beyond \/ {{end}}{{if .Ballast}}Ballast \/ {{end}}Advance \/ Finish \/ Detour
Next == Shuffle \/ Rest \/ Progress
Spec == Init /\ [][Next]_vars /\ WF_vars({{if .Is "liveness"}}Next{{else}}Progress{{end}})

Starts == {{if .Is "initial predicate"}}\A{{else}}\E{{end}} p \in P : ~owner[p]
Inv == {{if .Is "invariant"}}n = 4 => bit = 0{{else}}n = 4 => bit = 1{{end}}
InitInv == n = 0 => pick # {{if .Is "invariant in one initial state"}}77{{else}}-1{{end}}
FanInv == n = 4 => pick # 77
Partial == Record[IF n = 4 THEN "missing" ELSE "present"] = 1
Quiet == [][n = {{if .Is "action property"}}3{{else}}4{{end}} => n' # n]_vars
FanStep == [][n = 3 => pick' # 77]_vars
Live == <>(n >= 3)
Post == TLCGet("stats").generated {{if .Is "postcondition"}}<{{else}}>={{end}} 0
Counted == TLCGet("stats").generated {{if .Is "postcondition on the counts"}}< {{if .Has "constraint"}}160{{else}}10{{end}}{{else}}>= 0{{end}}
` + decoy + ` == n # -2

Symmetry == Permutations(P)
View == <<n, owner, pick, load>>
Constraint == n # 4 /\ (n = 0 => pick = 0)
Effect == TLCGet("level") > 0
====
`))

// files returns the module and the configuration of a cell, by name.
func (c cell) files() map[string]string {
	var text strings.Builder
	if err := module.Execute(&text, c); err != nil {
		panic(err)
	}
	config := "SPECIFICATION Spec\nCONSTANTS a = a b = b c = c\n" + c.failure.config
	for _, m := range c.modifiers {
		config += m.config
	}
	return map[string]string{"M.tla": text.String(), "M.cfg": config}
}
