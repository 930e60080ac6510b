package mctest_test

import (
	"os"
	"path/filepath"
	"testing"

	"mc/mctest"
	"mc/model"
	"mc/model/tla"
)

// checkCounter checks the module that TestCheckTLA has written to the working directory.
func checkCounter(t *testing.T, options ...mctest.Option) {
	spec, err := tla.Load("Counter.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	mctest.CheckTLA(t, spec, options...)
}

func TestCheckTLA(t *testing.T) {
	dir := t.TempDir()
	write := func(next, config string) {
		module := `---- MODULE Counter ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x' = ` + next + `
Small == x < 9
Parts == x = 0 /\ [][x' # 4]_x
TenStates == TLCGet("distinct") = 10
====`
		for name, text := range map[string]string{"Counter.tla": module, "Counter.cfg": "INIT Init NEXT Next " + config} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
				t.Fatal(err)
			}
		}
	}
	write("x + 1", "INVARIANT Small") // Only the violation ends this search.
	in(t, dir, "tla", false, nil, "--- FAIL: TestChild/Small", "violated after 9 steps", "--- SKIP: TestChild/deadlock")
	in(t, dir, "tla", false, nil, "Small.json still violates the property", "--- SKIP: TestChild/deadlock")
	write("(x + 1) % 6", "INVARIANT Small")
	in(t, dir, "tla", true, nil, "--- PASS: TestChild/Small", "--- PASS: TestChild/deadlock")

	write("(x + 1) % 6", "PROPERTY Parts")
	in(t, dir, "tla", false, nil, "--- FAIL: TestChild/Parts ", "violated after 4 steps")
	in(t, dir, "tla", false, nil, "Parts.json still violates the property")
	t.Chdir(dir)
	checkCounter(t, mctest.Expect("Parts", model.Violated))

	write("(x + 1) % 6", "POSTCONDITION TenStates")
	in(t, dir, "tla", false, nil, "--- FAIL: TestChild/TenStates", "--- PASS: TestChild/deadlock")
	checkCounter(t, mctest.Expect("TenStates", model.Violated))
	write("(x + 1) % 10", "POSTCONDITION TenStates")
	in(t, dir, "tla", true, nil, "--- PASS: TestChild/TenStates")
}
