package check

import (
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/registry"
	"mc/internal/report"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/model/predicate"
)

// editedKafka returns the Kafka model after an edit.
func editedKafka(edit func(*model.Model[kafka.State])) *registry.Entry {
	edited := *kafka.Template
	edited.New = func(v model.Values) (*model.Model[kafka.State], error) {
		m, err := kafka.Template.New(v)
		if err == nil {
			edit(m)
		}
		return m, err
	}
	return registry.OfLanguage(edited, script.Language())
}

func keepModel(*model.Model[kafka.State]) {}

// dropFetchesFromB2 makes every fetch fail while b2 leads.
func dropFetchesFromB2(m *model.Model[kafka.State]) {
	rule := &m.Rules[m.Rule("Fetch")]
	fetch := rule.Expand
	rule.Expand = func(s *kafka.State, out *model.Steps[kafka.State]) {
		if s.Controller.Leader.Index() != 1 {
			fetch(s, out)
		}
	}
}

// pairRequest returns a request for two replicas in epoch mode.
func pairRequest(t *testing.T, entry *registry.Entry, o load.Overrides) (*Checker, request) {
	t.Helper()
	host := kafkaHost()
	host.Suite.Models, host.Notify = registry.Models{entry}, func(message string) { t.Log(message) }
	o.Set = append(o.Set, "lag_timeouts=0")
	question := &modes.Question{Mode: "epoch", Values: map[string]int{"replicas": 2, "min-isr": 1, "records": 1, "crashes": 0}}
	target, err := load.New(host, load.Request{Question: question, Overrides: o, Search: explorer.Options{Workers: 1}}).One(t.Context(), "check")
	if err != nil {
		t.Fatal(err)
	}
	return &Checker{Suite: &host.Suite, History: noHistory{}}, request{Target: target}
}

func pairOutcome(t *testing.T, edit func(*model.Model[kafka.State]), o load.Overrides) *report.Outcome {
	t.Helper()
	c, q := pairRequest(t, editedKafka(edit), o)
	return outcomeOf(t, c.Plan(q.Undiagnosed()))
}

func TestEditedModelNeedNotBeSymmetric(t *testing.T) {
	for _, symmetry := range []string{"", "off"} {
		o := load.Overrides{Symmetry: symmetry, EventuallyAlways: []string{"size(isr) = 2"}}
		if got := pairOutcome(t, keepModel, o).Verdict; got != model.Holds {
			t.Errorf("symmetry %q: the shipped model is %s", symmetry, got)
		}
		if got := pairOutcome(t, dropFetchesFromB2, o).Verdict; got != model.Violated {
			t.Errorf("symmetry %q: the edited model is %s", symmetry, got)
		}
	}
}

func TestEditedModelGetsSymmetryOnlyOnRequest(t *testing.T) {
	for symmetry, want := range map[string]bool{"": false, "on": true, "off": false} {
		if _, q := pairRequest(t, editedKafka(dropFetchesFromB2), load.Overrides{Symmetry: symmetry}); q.Job.Options.Symmetry != want {
			t.Errorf("symmetry %q: the search uses it: %v", symmetry, !want)
		}
	}
}

func TestLivenessCheckObeysSymmetryOff(t *testing.T) {
	o := load.Overrides{EventuallyAlways: []string{"size(isr) = 2"}}
	merged := pairOutcome(t, keepModel, o).States.Distinct
	o.Symmetry = "off"
	if all := pairOutcome(t, keepModel, o).States.Distinct; all <= merged {
		t.Errorf("got %d states without symmetry, and %d with it", all, merged)
	}
}

func TestOnlyTheShippedModelCitesATheorem(t *testing.T) {
	for name, c := range map[string]struct {
		edit  func(*model.Model[kafka.State])
		cites bool
	}{
		"no edit":          {keepModel, true},
		"another fairness": {func(m *model.Model[kafka.State]) { m.Fairness = m.Fairness[1:] }, true},
		"an edited action": {dropFetchesFromB2, false},
		"a removed action": {func(m *model.Model[kafka.State]) { m.Rules[m.Rule("Learn")].Absent = true }, false},
		"another start": {func(m *model.Model[kafka.State]) {
			initial := m.Init
			m.Init = func(add func(kafka.State)) {
				initial(func(s kafka.State) {
					s.Controller.Isr = 1
					add(s)
				})
			}
		}, false},
	} {
		checker, q := pairRequest(t, editedKafka(c.edit), load.Overrides{Set: []string{"state_reduction=off"}})
		if objection := ObjectionToText(q.Target, checker.Suite.Specs.Files); (objection == "") != c.cites {
			t.Errorf("%s: the objection is %q", name, objection)
		}
	}
}

func TestWarningAboutUnknownSides(t *testing.T) {
	const equation = "leo(leader) = leo(leader)"
	for _, c := range []struct {
		claim, fairness string
		warns           bool
	}{{equation, "gone", true}, {equation, "all", false}, {"leader = none or " + equation, "gone", false}} {
		checker, q := pairRequest(t, editedKafka(keepModel), load.Overrides{Fairness: c.fairness, EventuallyAlways: []string{c.claim}})
		r := &report.Report{Outcome: outcomeOf(t, checker.Plan(q.Undiagnosed()))}
		noteUnknownSides(t.Context(), q, r)
		if strings.Contains(strings.Join(r.Notes, ""), "add 'and leader != none'") != c.warns || r.Outcome.Verdict != model.Holds {
			t.Errorf("%+v: the verdict is %s, with the notes %q", c, r.Outcome.Verdict, r.Notes)
		}
	}
}

// Each fault that a widening adds must leave a healthy cluster, and each one that it omits must be able to prevent that.
func TestWidenedFaultsAreRepaired(t *testing.T) {
	const healthy = "isr = brokers and leader != none and not under_min_isr and all x: up(x) and leo(x) = leo(leader)"
	_, q := pairRequest(t, editedKafka(keepModel), load.Overrides{EventuallyAlways: []string{healthy}})
	entry := q.Entry.Asking([]predicate.Question{{Name: "healthy", Text: healthy, EventuallyAlways: true}})
	faults := []string{"process_crashes", "controlled_shutdowns", "session_expirations", "lag_timeouts",
		"dir_failures", "fetcher_failures", "reassignments", "min_isr_changes"}
	for _, fault := range faults {
		for _, fairness := range []string{"all", "gone"} {
			job := q.Job
			job.Set = q.WithConstants(map[string]string{"session_expirations": "0"})
			job.Set[fault], job.Options.Check, job.Options.Fairness = "1", []string{"healthy"}, fairness
			out, err := entry.Check(t.Context(), q.asLivenessSearch(job))
			if err != nil {
				t.Fatal(err)
			}
			if widens := q.Liveness.Catalog.Liveness.Widens(fault, fairness); widens == (out.Verdict == model.Violated) {
				t.Errorf("%s under %s: the cluster's recovery is %s, but a widening adds the fault: %v", fault, fairness, out.Verdict, widens)
			}
		}
	}
}

func TestWideningNamesTheFaultsThatItOmits(t *testing.T) {
	for fairness, omitted := range map[string][]string{
		"all":    {"dir_failures", "reassignments"},
		"silent": {"dir_failures", "lag_timeouts"},
		"gone":   {"dir_failures", "process_crashes", "session_expirations"},
	} {
		checker, q := pairRequest(t, editedKafka(keepModel), load.Overrides{Fairness: fairness, EventuallyAlways: []string{"size(isr) > 0"}})
		r := &report.Report{Outcome: outcomeOf(t, checker.Plan(q.Undiagnosed()))}
		part := widenedPart{q, r.Outcome}
		first, _ := part.withoutLastingFaults()
		if slices.ContainsFunc(first.Budgets, func(b explorer.BudgetUse) bool { return slices.Contains(omitted, b.Constant) }) || first.Budgets == nil {
			t.Errorf("%s: the widening may raise %v", fairness, first.Budgets)
		}
		if part.noteUnexplored(newAnswer(part.request, r)); len(r.Notes) != 1 || !strings.Contains(r.Notes[0], "log directory failures") || hasGap(r.Outcome) {
			t.Errorf("%s: got the notes %q and the omissions %v", fairness, r.Notes, r.Outcome.Omitted)
		}
	}
}
