package timing_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/timing"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/model/transition"
	"mc/specs"
	"mc/traces"
)

var kafkaSuite = suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}

func resolve(t *testing.T, head string, steps []string) (*specfile.Spec, *registry.Entry, registry.Job) {
	t.Helper()
	spec, err := specfile.Parse("s.yaml", []byte("name: s\nmodel: kafka\nany_timing: true\n"+head+"\nsteps:\n- "+strings.Join(steps, "\n- ")))
	if err != nil {
		t.Fatal(err)
	}
	entry, err := kafkaSuite.Resolve(spec)
	if err != nil {
		t.Fatal(err, spec.Text)
	}
	return spec, entry, suite.Job(spec, suite.Options(spec), "")
}

// randomScript returns the settings and the steps of a script in which every event is possible.
func randomScript(t *testing.T, random *rand.Rand) (head string, steps []string) {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	brokers, faults := 2, 4
	if random.IntN(5) == 0 {
		brokers, faults = 3, 2
	}
	head = fmt.Sprintf("%s\nset: {replicas: %d, min.insync.replicas: %s, restart_before_fence: %s}",
		pick("mode: legacy", "mode: epoch", "mode: elr", "release: '3.9'", "release: '2.4'"), brokers, pick("1", "2"), pick("on", "off"))
	steps = []string{"produce b1"}
	for range faults {
		steps = append(steps, pick("settle", "settle", "replicate B", "look"))
		steps = append(steps, strings.Split(pick("expire B", "expire B;reconnect B", "elect B", "kill B;expire B;restart B", "power-failure B;restart B",
			"power-failure B;expire B;restart B", "shut-down B;settle;stop B;restart B", "flush B", "checkpoint B", "min-isr "+pick("1", "2"), "produce B", "shrink B"), ";")...)
		for i, b := 0, fmt.Sprint("b", 1+random.IntN(brokers)); i < len(steps); i++ {
			steps[i] = strings.ReplaceAll(steps[i], "B", b)
		}
	}
	steps = append(steps, "settle")
	for {
		spec, entry, job := resolve(t, head, steps)
		events, err := entry.EventsOf(job, *spec.Script())
		if err != nil {
			t.Fatal(err)
		}
		if len(events.Impossible) == 0 {
			return head, steps
		}
		steps = slices.Delete(steps, events.Impossible[0].Step-1, events.Impossible[0].Step)
	}
}

// reference lists the prefixes of some events that a run can have used. It shares no code with the search.
type reference struct {
	sys    *transition.System
	events []timing.Event
}

// after returns every prefix that can follow an action.
func (r reference) after(used int, a model.Action) (prefixes []int) {
	rule := r.sys.Rules[a.Rule]
	if !rule.Fault && !slices.Contains(r.sys.Profile().Environment.Events, rule.Name) {
		return []int{used}
	}
	for i := used; i < len(r.events); i++ {
		if strings.HasPrefix(r.sys.Text(a)+" ", r.events[i].String()+" ") {
			prefixes = append(prefixes, i+1)
		}
		if slices.Contains([]string{"Flush", "Checkpoint", "ChangeMinIsr"}, r.events[i].Rule) {
			break
		}
	}
	return prefixes
}

// idle returns the prefix after the next flush or checkpoint, if its broker runs and has nothing to write.
func (r reference) idle(s transition.Ptr, used int) (next int, found bool) {
	i := slices.IndexFunc(r.events[used:], func(e timing.Event) bool { return e.Required })
	if i < 0 {
		return 0, false
	}
	e, isEnabled := r.events[used+i], false
	_ = r.sys.NewStepper(transition.Exact).Successors(s, func(step *transition.Step) {
		isEnabled = isEnabled || strings.HasPrefix(r.sys.Text(step.Action)+" ", e.String()+" ")
	})
	return used + i + 1, !isEnabled && r.sys.Profile().Environment.HasNoEffect(unsafe.Pointer(s), e.Rule, e.Args)
}

// violated visits every pair of a state and a prefix, and returns the invariants that fail.
func (r reference) violated(t *testing.T, invariants []*transition.Property) map[string]bool {
	type node struct {
		state transition.State
		used  int
	}
	var queue []node
	seen, violated, stepper := map[string]bool{}, map[string]bool{}, r.sys.NewStepper(transition.Exact)
	visit := func(s transition.Ptr, used int) {
		key := string(rune(used)) + string(bytes.TrimRight(r.sys.Bytes(s), "\x00"))
		if seen[key] {
			return
		}
		seen[key], queue = true, append(queue, node{r.sys.State(s), used})
		for _, p := range invariants {
			violated[p.Name] = violated[p.Name] || p.State(s) != nil
		}
	}
	err := stepper.Initial(func(step *transition.Step) { visit(step.State, 0) })
	for ; len(queue) > 0 && err == nil; queue = queue[1:] {
		from := queue[0]
		if next, found := r.idle(from.state.Ptr(), from.used); found {
			visit(from.state.Ptr(), next)
		}
		err = stepper.Successors(from.state.Ptr(), func(step *transition.Step) {
			for _, used := range r.after(from.used, step.Action) {
				visit(step.State, used)
			}
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	return violated
}

// allows reports whether a trace has only the events, in their order.
func (r reference) allows(path transition.Path) bool {
	prefixes, state := []int{0}, path.Start
	for _, step := range path.Steps {
		for i := 0; i < len(prefixes); i++ {
			if next, found := r.idle(state.Ptr(), prefixes[i]); found {
				prefixes = append(prefixes, next)
			}
		}
		state = step.After
		var next []int
		for _, used := range prefixes {
			next = append(next, r.after(used, step.Action)...)
		}
		slices.Sort(next)
		prefixes = slices.Compact(next)
	}
	return len(prefixes) > 0
}

func TestAnyTimingAgreesWithReference(t *testing.T) {
	testtier.Long(t)
	counts := map[string]int{}
	for seed := range testtier.Pick[uint64](60, 200) {
		head, steps := randomScript(t, rand.New(rand.NewPCG(182, seed)))
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			counts[compareWithReference(t, head, steps)]++
			if t.Failed() {
				t.Log(head, steps)
			}
		})
	}
	if t.Log(counts); len(counts) < 3 {
		t.Errorf("the scripts lack a kind of result: %v", counts)
	}
}

// compareWithReference tests the search on one script, and returns the kind of its result.
func compareWithReference(t *testing.T, head string, steps []string) (kind string) {
	spec, entry, job := resolve(t, head, steps)
	out, err := suite.Run(t.Context(), entry, spec, job)
	if err != nil {
		t.Fatal(err)
	}
	own, _ := entry.EventsOf(job, *spec.Script())
	job.Set["state_reduction"] = "on"
	sys, _ := entry.System(job)
	search := timing.Search{Schedule: own.Schedule, MaxStates: job.TimingStates()}
	for _, p := range out.Properties {
		search.Properties = append(search.Properties, sys.Parts(p.Name)...)
	}
	abstract, err := search.RunReducedAbove(t.Context(), sys, 0)
	if err != nil {
		t.Fatal(err)
	}

	r := reference{sys, own.Schedule.Events}
	want, kind := r.violated(t, search.Properties), "holds"
	for i, p := range out.Properties {
		if got := p.Verdict == model.Violated; got != want[p.Name] || got != (abstract.Findings[i].Path != nil) {
			t.Errorf("%s: verdict %s; violated in the reference: %t; with the abstraction: %t", p.Name, p.Verdict, want[p.Name], abstract.Findings[i].Path != nil)
		}
		if p.Trace == nil {
			continue
		}
		kind = "fails with another timing"
		replayed, err := traces.ReplaySystem(sys, p.Trace)
		if err != nil || !replayed.Broken || !r.allows(replayed.Path) {
			t.Errorf("%s: the counterexample does not replay, or has other events: %v", p.Name, err)
		}
	}
	for _, p := range own.Outcome.Properties {
		if p.Verdict == model.Violated && !p.Script {
			if kind = "fails as written"; !want[p.Name] {
				t.Errorf("only the script's own timing violates %s", p.Name)
			}
		}
	}
	return kind
}
