package mctest_test

import (
	"os"
	"testing"

	"mc/mctest"
	"mc/model"
	"mc/model/tla"
)

func TestSymmetryHidesNoViolation(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"Lead.cfg": "CONSTANT Nodes = {a, b} INIT Init NEXT Next INVARIANT Fresh SYMMETRY Perms",
		"Lead.tla": `---- MODULE Lead ----
EXTENDS TLC
CONSTANT Nodes
VARIABLES writer, leader
Init == writer \in Nodes /\ leader = writer
Next == leader' = (CHOOSE n \in Nodes : writer \in Nodes) /\ UNCHANGED writer
Fresh == leader = writer
Perms == Permutations(Nodes)
====`,
	} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := tla.Load("Lead.tla", tla.Options{})
	if err != nil {
		t.Fatal(err)
	}
	mctest.CheckTLA(t, spec, mctest.Expect("Fresh", model.Violated))
}
