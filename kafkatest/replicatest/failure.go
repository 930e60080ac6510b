package replicatest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/traces/shorten"
)

// failure is a run that violates a property.
type failure struct {
	schedule
	run     *run
	witness string
	origin  string
	isSaved bool
}

func newFailure(r *run, origin string) *failure {
	return &failure{schedule: schedule{r.minISR, r.schedule()}, run: r, witness: r.witness, origin: origin}
}

// shortenFailure deletes and simplifies steps for as long as the same property is violated.
func shortenFailure(r *run, origin string) *failure {
	c, violated := r.cluster, r.world.violated
	rerun := func(steps []step) ([]step, bool) {
		again := c.play(steps)
		return again.schedule(), again.world.violated == violated
	}
	steps := r.schedule()
	for simplified := true; simplified; {
		steps, simplified = simplify(shorten.Steps(steps, rerun), rerun)
	}
	confirmed := c.play(steps)
	if confirmed.world.violated != violated {
		r.requireSame(c.play(r.schedule()))
		stop("the code is not deterministic: a run violates %s, but the same steps on new nodes do not. %s", properties[violated].name, nondeterminismHint)
	}
	return newFailure(confirmed, origin)
}

// simplify replaces each step with a simpler one, if the run then still fails.
func simplify(steps []step, rerun func([]step) ([]step, bool)) (result []step, changed bool) {
	for i := range steps {
		for _, simpler := range steps[i].simpler() {
			candidate := slices.Clone(steps)
			candidate[i] = simpler
			if _, fails := rerun(candidate); fails {
				steps, changed = candidate, true
				break
			}
		}
	}
	return steps, changed
}

// simpler returns the forms of a step with a milder fault or a smaller argument, the simplest first.
func (s step) simpler() (steps []step) {
	switch {
	case s.fault.to != 0:
		steps = []step{s.withFault(callFault{})}
	case s.op == opPowerFailure:
		steps = []step{{op: opKill, broker: s.broker}}
		for kept := range s.arg {
			steps = append(steps, step{op: s.op, broker: s.broker, arg: kept})
		}
	case s.op == opFetch || s.op == opDelayFetch || s.op == opLoseFetchResponse:
		steps = []step{{op: opReplicate, broker: s.broker}}
	case s.arg != 0 && (s.op.canElect() || s.op.isRecovery()):
		steps = []step{{op: s.op, broker: s.broker}}
	}
	if s.op == opQuiesce {
		steps = append(steps, step{op: opSettle, arg: s.arg})
	}
	return steps
}

func (f *failure) report(test string) string {
	r := f.run
	p := properties[r.world.violated]
	var text strings.Builder
	fmt.Fprintf(&text, "FAILS (%s)  %s\n", english.Count(len(f.steps), "step"), p.title)
	fmt.Fprintf(&text, "Counterexample (%s): %s.\n", p.name, f.witness)
	fmt.Fprintf(&text, "It has %d brokers and min ISR %d, and comes from %s.\n", len(r.brokers), f.minISR, f.origin)
	text.WriteString(r.table())
	text.WriteString(r.describeLogs())
	if r.world.violated.isRecovery() {
		text.WriteString(r.describeRepetition())
	}
	for _, claim := range f.claims() {
		text.WriteString(claim + "\n")
	}
	fmt.Fprintf(&text, "Rerun: %s='%s' go test -run '%s'\n", stepsVariable, strings.Join(f.lines(), "; "), testPattern(test))
	return text.String()
}

// claims names the settings of Config that have allowed the faults of a failure.
func (f *failure) claims() (claims []string) {
	has := func(ops ...op) bool {
		return slices.ContainsFunc(f.steps, func(s step) bool { return slices.Contains(ops, s.op) })
	}
	if has(opPowerFailure) {
		claims = append(claims, "The run has a power failure, which Config.PowerFailures says that the design survives.")
	}
	if has(opLoseRequest, opLoseAnswer) {
		claims = append(claims, "The run has a Timeout event. If calls to the controller cannot be lost, set Config.NoControllerTimeouts.")
	}
	if has(opLoseResponse) || slices.ContainsFunc(f.steps, func(s step) bool { return s.fault.to != 0 }) {
		claims = append(claims, "The run delays or loses a message between brokers. The sender gets no Timeout event, so it must retry on a Fetch or Tick event.")
	}
	if first := f.run.config.MinISR[0]; f.minISR != first {
		claims = append(claims, fmt.Sprintf("If the code does not support min ISR %d, set Config.MinISR to []int{%d}.", f.minISR, first))
	}
	return claims
}

// testPattern returns the argument of go test -run for a test, to be put in single quotes.
func testPattern(test string) string {
	parts := strings.Split(test, "/")
	for i, part := range parts {
		parts[i] = "^" + strings.ReplaceAll(regexp.QuoteMeta(part), "'", ".") + "$"
	}
	return strings.Join(parts, "/")
}

// save stores the failure for later tests, and returns a line about that.
func (f *failure) save(test string) string {
	if f.isSaved {
		return ""
	}
	file, err := f.schedule.save(savedDir(test))
	if err != nil {
		return fmt.Sprintf("The steps could not be saved: %v\n", err)
	}
	return fmt.Sprintf("Saved in %s, which runs first from now on.\n", file)
}
