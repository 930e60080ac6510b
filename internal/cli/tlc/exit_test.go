package tlc

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

const faultsModule = `---- MODULE Faults ----
EXTENDS Integers, Sequences, TLC
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x
Never == FALSE
Always == TRUE
RECURSIVE Deep(_)
Deep(n) == 1 + Deep(n + 1)
Fork == x' \in {x + 1, x + 2}
Low == x < 1
Formula == FORMULA
Post == TLCGet("stats").traces < 0
====
`

// exitCodes has the codes with which TLC exits for a definition of Formula and a configuration.
var exitCodes = []struct {
	formula, config, args string
	exit                  int
}{
	{`x' = Head(<<>>) + x`, "INIT Init NEXT Formula", "", 255},
	{`x' = 1 \div x`, "INIT Init NEXT Formula", "", 255},
	{`x' = x + "a"`, "INIT Init NEXT Formula", "", 75},
	{`x' = x /\ x < "a"`, "INIT Init NEXT Formula", "", 255},
	{`x' = Deep(x)`, "INIT Init NEXT Formula", "", 255},
	{`x' = <<1>>[x]`, "INIT Init NEXT Formula", "-simulate num=1", 255},
	{`x = 0 /\ Assert(x > 0, "no")`, "INIT Formula NEXT Next", "", 75},
	{`<<1>>[x] > 0`, "SPECIFICATION Spec INVARIANT Formula", "", 75},
	{`x = 0 \/ Head(<<>>) > x`, "SPECIFICATION Spec INVARIANT Formula", "", 76},
	{`[][<<1>>[x] > 0]_x`, "SPECIFICATION Spec PROPERTY Formula", "", 75},
	{`[]<>(<<1, 1>>[x + 1] > 0)`, "SPECIFICATION Spec PROPERTY Formula", "", 255},
	{`x = 1 /\ [][Next]_x`, "SPECIFICATION Spec PROPERTY Formula", "", 13},
	{`x = 1 /\ [][Next]_x`, "SPECIFICATION Spec PROPERTY Formula", "-simulate num=1", 0},
	{`x = 1 /\ [][x' > x]_x`, "SPECIFICATION Spec PROPERTY Formula", "-simulate num=1", 13},
	{`[][Next]_x`, "INIT Init NEXT Formula", "", 75},
	{`x = 0 /\ x > 0`, "INIT Formula NEXT Spec", "", 0},
	{`x' > x`, "SPECIFICATION Spec INVARIANT Formula", "", 76},
	{`TRUE`, "SPECIFICATION Spec INVARIANT Always Never", "", 151},
	{`Spec /\ Always /\ Never`, "SPECIFICATION Formula", "", 151},
	{`Spec /\ Always`, "SPECIFICATION Formula INVARIANT Always", "", 0},
	{`Spec /\ [](x < 2)`, "SPECIFICATION Formula", "", 255},
	{`\A n \in {} : []<>(x = n)`, "SPECIFICATION Spec PROPERTY Formula", "", 77},
	{`TRUE`, "SPECIFICATION Spec CONSTANT N = {", "", 151},
	{`Spec => []Low`, "SPECIFICATION Spec PROPERTY Formula", "", 12},
	{`Spec => [][x' > x]_x`, "SPECIFICATION Spec PROPERTY Formula", "", 13},
	{`Spec => [](x < 3)`, "SPECIFICATION Spec PROPERTY Formula", "", 0},
	{`x' = 7 \div (x - 5)`, "INIT Init NEXT Formula", "", 255},

	// These simulations have no limit, so only the violation ends them.
	{`x > 0`, "SPECIFICATION Spec INVARIANT Formula", "-simulate -continue", 12},
	{`<>(x = 5)`, "SPECIFICATION Spec PROPERTY Formula", "-simulate -continue", 13},
	{`x > 0`, "SPECIFICATION Spec INVARIANT Formula POSTCONDITION Post", "-simulate -continue", 12},

	{`Assert(x < 2, "no")`, "SPECIFICATION Spec INVARIANT Formula", "", 76},
	{`Assert(x < 1, "no")`, "INIT Init NEXT Fork INVARIANT Formula", "", 14},
	{`Assert(x < 1, "no")`, "INIT Init NEXT Fork INVARIANT Formula", "-simulate num=1", 76},
	{`Assert(x # 1, "no")`, "INIT Init NEXT Fork INVARIANT Formula", "", 76},
	{`Assert(x < 1, "no")`, "INIT Init NEXT Fork INVARIANT Formula VIEW Low", "", 76},
	{`Assert(x < 1, "no")`, "SPECIFICATION Spec INVARIANT Formula CONSTRAINT Low", "", 14},
	{`Assert(x # 1, "no")`, "INIT Init NEXT Fork INVARIANT Formula Low", "", 76},
	{`[]Assert(x < 1, "no")`, "INIT Init NEXT Fork PROPERTY Formula", "", 14},
	{`x = 0 \/ Head(<<>>) > x`, "INIT Init NEXT Fork INVARIANT Formula", "", 255},
	{`x = 0 \/ <<>>[x] > 0`, "INIT Init NEXT Fork INVARIANT Formula", "", 75},
	{`Assert(x > 0, "no")`, "SPECIFICATION Spec INVARIANT Formula", "", 75},
	{`Assert(x > 0, "no")`, "SPECIFICATION Spec CONSTRAINT Formula", "", 75},
	{`Assert(x < 1, "no")`, "SPECIFICATION Spec CONSTRAINT Formula", "", 14},
	{`<<x, Assert(x > 0, "no")>>`, "SPECIFICATION Spec VIEW Formula", "", 75},
	{`Next /\ Assert(x > 0, "no")`, "INIT Init NEXT Formula", "", 14},
	{`[][Assert(x' < 2, "no")]_x`, "SPECIFICATION Spec PROPERTY Formula", "", 14},
	{`[][Assert(x' < 2, "no")]_x`, "SPECIFICATION Spec PROPERTY Formula", "-simulate num=1", 13},
	{`[][x = 0 \/ Head(<<>>) > x]_x`, "SPECIFICATION Spec PROPERTY Formula", "-simulate num=1", 13},
	{`[]<>Assert(x < 2, "no")`, "SPECIFICATION Spec PROPERTY Formula", "", 14},
	{`Assert(x > 0, "no")`, "SPECIFICATION Spec PROPERTY Formula", "-simulate num=1", 0},
}

func compareExitCodes(t *testing.T, check func(args []string) (exit int, output string)) {
	t.Chdir(t.TempDir())
	for _, c := range exitCodes {
		write(t, "Faults.tla", strings.Replace(faultsModule, "FORMULA", c.formula, 1))
		write(t, "Faults.cfg", c.config)
		if exit, output := check(strings.Fields(c.args + " Faults")); exit != c.exit {
			t.Errorf("%s with %s: exit code %d, want %d\n%.1000s", c.formula, c.config, exit, c.exit, output)
		}
	}
}

func TestExitCodes(t *testing.T) {
	testtier.Long(t)
	compareExitCodes(t, func(args []string) (int, string) { return invoke(t.Context(), Checker, args...) })
}

func TestExitCodesOfTLC(t *testing.T) { compareExitCodes(t, realTLC(t)) }

// realTLC returns a function that runs TLC. It skips the test if there is no TLC.
func realTLC(t *testing.T) func(args []string) (exit int, output string) {
	command := strings.Fields(os.Getenv("MC_TLC"))
	if len(command) == 0 {
		t.Skip("set MC_TLC to the command that starts TLC")
	}
	return func(args []string) (int, string) {
		cmd := exec.Command(command[0], append(command[1:], args...)...)
		output, _ := cmd.Output() // The caller compares the exit code.
		return cmd.ProcessState.ExitCode(), string(output)
	}
}
