package incident_test

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/collect"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/model/schedule"
	"mc/specs"
	"mc/traces"
)

var kafkaSuite = suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}}

func resolve(t *testing.T, spec *specfile.Spec) (*registry.Entry, registry.Job) {
	t.Helper()
	entry, err := kafkaSuite.Resolve(spec)
	if err != nil {
		t.Fatal(err, spec.Text)
	}
	return entry, suite.Job(spec, suite.Options(spec), "")
}

func run(t *testing.T, spec *specfile.Spec) *report.Outcome {
	t.Helper()
	entry, job := resolve(t, spec)
	out, err := suite.Run(t.Context(), entry, spec, job)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// randomIncident returns a script of a mode that has only events of the module, and its run.
// Each of its faults may be one of the further groups of steps.
func randomIncident(t *testing.T, random *rand.Rand, mode string, further ...string) (*specfile.Spec, *traces.File) {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	brokers, faults, second := 2, 4, "produce B"
	if random.IntN(3) == 0 {
		brokers, faults, second = 3, 2, "expire B"
	}
	head := fmt.Sprintf("name: s\nmodel: kafka\nmode: %s\nany_timing: true\ncheck: [committed-on-leader, committed-somewhere]\n"+
		"set: {replicas: %d, min.insync.replicas: %s, restart_before_fence: %s}\nsteps:\n- ", mode, brokers, pick("1", "2"), pick("on", "off", "off"))
	groups := []string{"expire B", "expire B;reconnect B", "elect B", "crash B;expire B;restart B",
		"power-failure B;restart B", "power-failure B;expire B;restart B", "shrink B", second}
	steps := []string{"produce b1"}
	for range faults {
		group := pick("settle", "settle", "replicate B", "look") + ";" + pick(append(groups, further...)...)
		steps = append(steps, strings.Split(strings.ReplaceAll(group, "B", fmt.Sprint("b", 1+random.IntN(brokers))), ";")...)
	}
	for steps = append(steps, "settle"); ; {
		spec, err := specfile.Parse("s.yaml", []byte(head+strings.Join(steps, "\n- ")))
		if err != nil {
			t.Fatal(err)
		}
		resolved := spec.Clone()
		entry, job := resolve(t, resolved)
		events, err := entry.EventsOf(job, *resolved.Script())
		if err != nil {
			t.Fatal(err)
		}
		if len(events.Impossible) == 0 {
			return spec, events.Outcome.Script.Trace
		}
		steps = slices.Delete(steps, events.Impossible[0].Step-1, events.Impossible[0].Step)
	}
}

// modeLoses reports whether some timing of the events of a trace loses a record in the Go model.
func modeLoses(t *testing.T, script *specfile.Spec, f *traces.File) bool {
	script = script.Clone()
	resolve(t, script)
	script.Steps = nil // The trace lacks the rejected writes of its script.
	for _, step := range f.Steps {
		script.Steps = append(script.Steps, schedule.Step{Command: schedule.Command{Name: "do", Args: []schedule.Arg{{Values: []string{step.Action}}}}})
	}
	out := run(t, script)
	if len(out.Cut.Reasons)+len(out.Omitted) > 0 {
		t.Fatalf("the search of the mode is incomplete: %v %v", out.Cut, out.Omitted)
	}
	return out.Verdict == model.Violated
}

var original = tlaload.Original(specs.Files, "KafkaReplication.tla")

// moduleLoses reports whether some timing of the events of a trace loses a record in a module.
// Any other result must be a pass, or a loss during the returns of the brokers, which are not among those events.
func moduleLoses(t *testing.T, f *traces.File, module string, set map[string]string) bool {
	spec := specfile.ForModule(module)
	spec.Incident, spec.IncidentTrace, spec.Check = "trace", f, []string{"CommittedNeverLost"}
	maps.Copy(spec.Set, set)
	out := run(t, spec)
	commits := slices.ContainsFunc(f.Analysis().Timeline, func(m traces.Moment) bool { return m.What == traces.MomentCommitted })
	if isOpen := len(out.Cut.Reasons)+len(out.Omitted) > 0; isOpen && commits && module == original && out.Verdict != model.Violated {
		t.Errorf("the unedited module gets no verdict: %v %v", out.Cut, out.Omitted)
	}
	return out.Verdict == model.Violated && !out.Timing.Incident.FailsAfterEnd
}

// An abstraction is a way in which the module differs from the modes. An edit or a setting removes it.
type abstraction struct {
	name, old, new string
	set            map[string]string
	hidesLoss      bool // the mode has more runs than the module
}

// abstractions has the kinds of difference that docs/reference/kafka-module.md lists.
var abstractions = []abstraction{
	{name: "late high watermark", old: `hw[l]..Max({hw[l], replicated})`, new: `{Max({hw[l], replicated})}`},
	{name: "any follower lags", old: `/\ Spend("lagTimeouts")`, new: `/\ Spend("lagTimeouts") /\ \A f \in lagging : followerLeo[l][f] < Leo(l)`},
	{name: "write below min ISR", old: `Spend("records")`, new: `Spend("records") /\ Cardinality(isr[l]) >= EffectiveMinIsr`},
	{name: "partial loss", old: `\E kept \in 0..Leo(r) : Stop(r, kept)`, new: `Stop(r, 0)`},
	{name: "restart within the session", set: map[string]string{"RestartWithinSession": "TRUE"}, hidesLoss: true},
}

// without returns a copy of the module that lacks the abstraction.
func (a abstraction) without(t *testing.T) string {
	dir := t.TempDir()
	for _, name := range []string{"KafkaReplication.cfg", "KafkaReplication.tla"} {
		text, err := fs.ReadFile(specs.Files, "tla/"+name)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), []byte(strings.Replace(string(text), a.old, a.new, 1)), 0o666)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(dir, "KafkaReplication.tla")
}

// compare returns what the mode and the module say about one random trace. The test fails at a difference that no abstraction explains.
func compare(t *testing.T, seed uint64, further ...string) string {
	catalog, err := modes.ReadModule(specs.Files)
	if err != nil {
		t.Fatal(err)
	}
	mode, set := catalog.Modes[seed%3], map[string]string{}
	for _, s := range mode.Set {
		set[s.Name] = s.Value
	}
	script, f := randomIncident(t, rand.New(rand.NewPCG(182, seed)), mode.Name, further...)
	if further != nil && !slices.ContainsFunc(f.Steps, func(e traces.Event) bool { return e.Rule == "Stop" }) {
		return "no clean stop"
	}
	loses := modeLoses(t, script, f)
	if moduleLoses(t, f, original, set) == loses {
		return fmt.Sprint("both lose: ", loses)
	}
	for _, a := range abstractions {
		if a.hidesLoss == loses && moduleLoses(t, f, a.without(t), collect.Merged(set, a.set)) == loses {
			return a.name
		}
	}
	t.Errorf("seed %d: no abstraction explains why only one model loses a record; the mode does: %t\n%s", seed, loses, script.Text)
	return "unexplained"
}

func testSeeds(t *testing.T, first, end uint64, further ...string) {
	testtier.Long(t)
	counts := map[string]int{}
	for seed := first; seed < end; seed++ {
		counts[compare(t, seed, further...)]++
	}
	if t.Log(counts); counts["both lose: true"] == 0 || counts["both lose: false"] == 0 {
		t.Errorf("the traces lack a kind of result: %v", counts)
	}
}

func TestModuleAgreesWithMode(t *testing.T) {
	// The short range includes a seed whose verdicts differ.
	testSeeds(t, testtier.Pick[uint64](96, 0), testtier.Pick[uint64](116, 400))
}

func TestRollingRestartsAgreeWithMode(t *testing.T) {
	testSeeds(t, testtier.Pick[uint64](93, 0), testtier.Pick[uint64](101, 400), "shutdown B;stop B;restart B")
}
