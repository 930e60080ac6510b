package tlc

import "testing"

const effectsModule = `---- MODULE Effects ----
EXTENDS Naturals, TLC, IOUtils
VARIABLE x
Step(n) == n + 1
Init == x = 0
Next == x < 4 /\ x' = Step(x)
Twice(n) == LET once == Step(n) IN Step(once)
Deep == TLCGet("stats").diameter = 5
Shallow == TLCGet("stats").diameter = 2
Early == x < 2 \/ TLCSet("exit", TRUE)
Described == x < 9 /\ TLCGet("-Dcolor") = "red" /\ ~TLCGet("config").deadlock
Command == x < 9 /\ IOExec(<<"no-such-program">>).exitValue = 0
====
`

func TestEffects(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Effects.tla", effectsModule)
	write(t, "Extra.tla", "---- MODULE Extra ----\nFails == FALSE\n====\n")
	for _, c := range []struct {
		sections, args string
		exit           int
		part           string
	}{
		{"POSTCONDITION Deep", "", 0, noError},
		{"POSTCONDITION Shallow", "-continue -dumpTrace json t.json", 10, "Error: Postcondition Shallow at line 9, col 12 to line 9, col 39 of module Effects is false."},
		{"", "-postCondition Effects!Shallow", 10, "Postcondition Shallow"},
		{"", "-postCondition Extra!Fails -simulate num=1", 10, "Extra!Fails"},
		{"", "-invlevel 3", 12, "x = 2\n\n"},
		{"INVARIANT Early", "", 0, "Warning: The search is incomplete"},
		{"INVARIANT Described", "-Dcolor=red", 0, noError},
		{"INVARIANT Described", "-Dcolor=blue", 12, "Described"},
		{"INVARIANT Command", "", 151, "needs --allow-exec"},
		{"CONSTANT Step <- Twice", "-Dtlc2.tool.impl.SpecProcessor.allowCyclicRedefinitions=true", 0, " 3 distinct states"},
		{"CONSTANT Step <- Twice", "", 255, "calls deep"},
	} {
		write(t, "Effects.cfg", "INIT Init NEXT Next "+c.sections)
		expect(t, Checker, "-deadlock Effects "+c.args, c.exit, c.part)
	}
}
