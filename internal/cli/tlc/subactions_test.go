package tlc

import (
	"context"
	"strings"
	"testing"

	"mc/internal/base/fileguard"
)

// TestStepWithManySuccessors has a step with 2^40 results, of which the first is a violation.
func TestStepWithManySuccessors(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Wide.cfg", "INIT Init NEXT Next PROPERTY Stays")
	write(t, "Wide.tla", `---- MODULE Wide ----
EXTENDS Naturals
VARIABLES a, b
Init == a = 1..20 /\ b = {}
Pick(n) == a' \in SUBSET (1..n) /\ b' \in SUBSET (1..n)
Next == \E n \in {20} : Pick(n)
Stays == [][a' # {}]_<<a, b>>
====`)
	expect(t, Checker, "-workers 1 Wide", 13, "State 2: <Pick(20) line 5")
}

// interrupter calls interrupt when it receives a text.
type interrupter struct {
	strings.Builder
	text      string
	interrupt func()
}

func (w *interrupter) Write(p []byte) (int, error) {
	if strings.Contains(string(p), w.text) {
		w.interrupt()
	}
	return w.Builder.Write(p)
}

func TestInterruptEndsTrace(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Count.cfg", "INIT Init NEXT Next INVARIANT Small")
	write(t, "Count.tla", "---- MODULE Count ----\nEXTENDS Naturals\nVARIABLE n\nInit == n = 0\nNext == n' = n + 1\nSmall == n < 9\n====")
	defer fileguard.Begin()()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &interrupter{text: "State 3:", interrupt: cancel}
	exit := Tools[Checker](ctx, Host{Out: out}, []string{"Count"})
	if text := out.String(); exit != exitInterrupted || !strings.Contains(text, "n = 2") || strings.Contains(text, "State 4:") || strings.Contains(text, "Finished in") {
		t.Errorf("exit code %d\n%s", exit, text)
	}
}
