package diagnose_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/test/testtier"
	properties "mc/invariants/kafka"
	"mc/model/kafka"
	"mc/model/kafka/script"
	"mc/model/transition"
	"mc/specs"
	"mc/traces"
	"mc/traces/explanation"
)

// protocolSteps are the actions that need no cause outside the protocol. The model declares the complement.
var protocolSteps = strings.Fields(`EndMoves Fetch FetchEarly FetchWaits Respond Lookup OtherStopped AskLatest AskEarliest
	AskEarliestLocal Learn LearnOlder SendExpand AlterPartition LateAlterPartition AlterPartitionAnswer Resend DeposedWrites
	CompleteReassignment StopReplica Register ReportDir AckCheck FinishRead ReturnToLeader Poll`)

// refute is the reference for the search with the same faults. It visits every pair of a state
// and a position in the trace, without any reduction and with the highest bound on leader epochs.
func refute(t *testing.T, changed registry.Variant, f *traces.File) (violated, ended bool) {
	const limit = 1_000_000
	set := maps.Clone(changed.Set)
	set["max_leader_epoch"], set["state_reduction"] = "7", "off"
	sys, err := changed.Entry.System(registry.Job{Set: set, Without: f.Without})
	if err != nil {
		t.Fatal(err)
	}
	type node struct {
		state transition.State
		next  int
	}
	var queue []node
	seen := map[node]bool{}
	p, _ := sys.Property(f.Property.Name)
	add := func(run transition.Path, next int) {
		if decided, _ := sys.DecidedAt(p, run); decided {
			violated = true
		} else if n := (node{run.Last(), next}); !seen[n] {
			seen[n], queue = true, append(queue, n)
		}
	}
	stepper := sys.NewStepper(transition.Exact)
	err = stepper.Initial(func(s *transition.Step) { add(transition.Path{Start: sys.State(s.State)}, 0) })
	for ; len(queue) > 0 && !violated && len(seen) < limit && err == nil; queue = queue[1:] {
		from := queue[0]
		err = stepper.Successors(from.state.Ptr(), func(s *transition.Step) {
			rule, next := &sys.Rules[s.Action.Rule], from.next
			if !slices.Contains(protocolSteps, rule.Name) {
				i := slices.IndexFunc(f.Steps[next:], func(e traces.Event) bool {
					same := e.Rule == rule.Name || e.Rule == rule.Counterpart
					for j, param := range rule.Params {
						same = same && (param.Name == kafka.Elected || param.Text(s.Action.Args[j]) == e.Args[j])
					}
					return same
				})
				if next += i + 1; i < 0 {
					return
				}
			}
			add(transition.Path{Start: from.state, Steps: []transition.Transition{{Action: s.Action, After: sys.State(s.State)}}}, next)
		})
	}
	return violated, violated || len(queue) == 0 && err == nil
}

// shippedTraces returns the first finite counterexample of some built-in specs of the Kafka model, or of all.
func shippedTraces(t *testing.T, s *suite.Suite, names []string) (all []*traces.File) {
	for _, spec := range failingSpecs(t, s, names) {
		if spec.Fairness != "" {
			continue
		}
		_, out := runSpec(t, s, spec)
		for _, p := range out.Properties {
			if diagnose.Applies(&p) {
				all = append(all, p.Trace)
				break
			}
		}
	}
	return all
}

// Each switch is changed alone. Each seeded pair has one switch that stops the recorded steps, and any other.
func TestReferenceRefutesNoConfirmedFix(t *testing.T) {
	testtier.Long(t)
	entry := registry.OfLanguage(*properties.Template, script.Language()).WithFiles(specs.Files)
	s := &suite.Suite{Models: registry.Models{entry}, Specs: suite.Specs{Files: specs.Files}}
	counts := map[string]int{}
	try := func(f *traces.File, set ...diagnose.Value) *traces.Comparison {
		c, change, err := judged(t, s.Models, diagnose.Rules{Set: set}, f)
		if err != nil { // The model rejects some combinations.
			return nil
		}
		switch counts[c.Verdict]++; {
		case c.Verdict == explanation.Fixed:
			if violated, ended := refute(t, change.Variant, f); violated {
				t.Errorf("%s: the reference refutes the confirmed fix %v", f.Spec.Name, set)
			} else if !ended {
				counts["reference did not end"]++
			}
		case c.Remaining != nil:
			if r, err := change.Entry.Replay(c.Remaining); err != nil || !r.Broken {
				t.Errorf("%s with %v: the counterexample does not replay: %v", f.Spec.Name, set, err)
			}
			if violated, _ := refute(t, change.Variant, f); violated {
				counts["refuted by both"]++
			}
		}
		return c
	}
	type start struct {
		trace  *traces.File
		first  diagnose.Value
		others []diagnose.Value
	}
	var starts []start
	for _, f := range shippedTraces(t, s, testtier.Pick([]string{"kip-101-data-loss", "kafka-14139-broken", "elr-without-strict-min-isr"}, nil)) {
		constants, _ := entry.Constants(f.Constants)
		values, _ := registry.Values(entry, f.Constants)
		var changes []diagnose.Value
		for _, k := range constants {
			choices := k.Choices
			if k.Switch {
				choices = []string{"on", "off"}
			}
			for _, choice := range choices {
				if choice != values[k.Name] && !k.NotThere && k.Name != entry.Variants().Key() && !entry.Variants().Selects(k.Name) {
					changes = append(changes, diagnose.Value{Name: k.Name, Text: choice})
				}
			}
		}
		for _, v := range changes {
			if c := try(f, v); c != nil && !c.Broken[1] {
				starts = append(starts, start{f, v, changes})
			}
		}
	}
	if t.Log("single switches:", counts); counts[explanation.Fixed] == 0 || counts["refuted by both"] == 0 {
		t.Fatal("the sweep needs both right and wrong fixes")
	}
	clear(counts)
	random := rand.New(rand.NewPCG(1, 1))
	for pairs := 0; pairs < testtier.Pick(20, 200); {
		one := starts[random.IntN(len(starts))]
		if second := one.others[random.IntN(len(one.others))]; second.Name != one.first.Name && try(one.trace, one.first, second) != nil {
			pairs++
		}
	}
	t.Log("pairs:", counts)
}
