package check

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/check/verdict"
	"mc/internal/test/testtier"
	"mc/model"
)

// elrWith returns the default check of elr mode with one setting, or nil if the model rejects that setting.
func elrWith(t *testing.T, setting string) *Plan {
	t.Helper()
	host := kafkaHost()
	host.Notify, host.AddHint = func(message string) { t.Log(message) }, func(err error) error { return err }
	request := load.Request{Question: &modes.Question{Mode: "elr"}, Overrides: load.Overrides{Set: []string{setting}}}
	target, err := load.New(host, request).One(t.Context(), "check")
	if err != nil {
		t.Log(err)
		return nil
	}
	target.AnyTrace = true
	return (&Checker{Suite: &host.Suite, History: noHistory{}}).Plan(target.Undiagnosed())
}

// bugSettings returns each setting that takes the fix of a known bug out of elr mode.
func bugSettings(t *testing.T) []string {
	t.Helper()
	p := planOf(t, load.Request{Question: &modes.Question{Mode: "elr"}}, false)
	q := p.requested
	bugs, err := p.checker.knownBugs(q.Entry)
	if err != nil {
		t.Fatal(err)
	}
	constants, err := q.Entry.Constants(q.Job.Set)
	if err != nil {
		t.Fatal(err)
	}
	values, settings := modes.Values(q.Entry, q.Job.Set), map[string]bool{}
	for _, c := range constants {
		name, choices := c.Name, c.Choices
		if c.Switch {
			choices = []string{"on", "off"}
		}
		for _, bug := range bugs {
			fix, isFix := bug.Fix[c.Name]
			isIncluded := fix == values[name] || !c.Switch // A later choice can include the fix.
			for _, choice := range choices {
				if isFix && isIncluded && choice != values[name] {
					settings[name+"="+choice] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(settings))
}

func TestKnownBugsAreNotHiddenByRoutineEvents(t *testing.T) {
	testtier.Long(t)
	const stale = "reelection_resets_follower_state=off"
	settings, needElection := bugSettings(t), []string{stale, "truncation=epoch-offset"}
	for _, setting := range needElection {
		if !slices.Contains(settings, setting) {
			t.Fatalf("the settings lack %s: %v", setting, settings)
		}
	}
	for _, setting := range testtier.Pick([]string{stale}, settings) {
		t.Run(setting, func(t *testing.T) {
			p := elrWith(t, setting)
			if p == nil {
				t.Skip("elr mode cannot have this setting")
			}
			r := reportOf(t, p)
			out := r.Outcome
			named := raisedIn(out)
			t.Log(out.Verdict, named)
			if slices.Contains(needElection, setting) && !strings.Contains(named, "planned_elections=1") {
				t.Fatal("the result does not name the planned election")
			}
			if out.Verdict != model.Violated {
				t.Run("oracle", func(t *testing.T) { searchWithEachEvent(t, p.requested.request) })
			}
		})
	}
}

// searchWithEachEvent fails if a routine event violates a guarantee. Its searches are
// larger than those of the catalog, and have either the lag timeout or the second record.
func searchWithEachEvent(t *testing.T, q request) {
	const states = 250_000
	for _, event := range q.Scenario.Catalog.RoutineEvents() {
		for _, lower := range []map[string]int{{"records": 1, "process_crashes": 0}, {"lag_timeouts": 0, "process_crashes": 0}} {
			job := q.Job
			job.Set = q.WithBounds(lower, map[string]int{event: 1})
			job.Options = explorer.Options{Check: job.Options.Check, Symmetry: true, MaxStates: states}
			if found, err := q.Entry.Check(t.Context(), job); err != nil {
				t.Error(err)
			} else if found.Verdict == model.Violated {
				t.Errorf("the pass hides a violation of %s with %s=1 and %s", firstViolated(found), event, verdict.Assignments(lower))
			}
		}
	}
}
