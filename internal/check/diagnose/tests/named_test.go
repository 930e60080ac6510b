package diagnose_test

// This file tests the named fixes of the built-in specs and of random checks.

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/check/diagnose"
	"mc/internal/check/diagnose/known"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/traces"
)

// failingSpecs returns those of some built-in specs, or of all, that expect a violation in the Kafka model.
func failingSpecs(t *testing.T, s *suite.Suite, names []string) (all []*specfile.Spec) {
	for _, file := range s.Specs.Paths() {
		if names != nil && !slices.Contains(names, strings.TrimSuffix(filepath.Base(file), ".yaml")) {
			continue
		}
		spec, err := s.Specs.Parse(file)
		if err != nil {
			t.Fatal(err)
		}
		fails := false
		for _, e := range spec.Expect {
			fails = fails || e.Verdict == model.Violated
		}
		if fails && spec.Model == "kafka" {
			all = append(all, spec)
		}
	}
	return all
}

func runSpec(t *testing.T, s *suite.Suite, spec *specfile.Spec) (*registry.Entry, *report.Outcome) {
	entry, err := s.Resolve(spec)
	if err != nil {
		t.Fatal(err)
	}
	out, err := suite.Run(t.Context(), entry, spec, suite.Job(spec, suite.Options(spec), "test"))
	if err != nil {
		t.Fatal(err)
	}
	return entry, out
}

// replayNamedFix requires that the fix of f stops f and keeps every safeguard. It returns the changed constants.
func replayNamedFix(t *testing.T, models registry.Models, f *traces.File) (changed []string) {
	t.Helper()
	var r diagnose.Rules
	for word := range strings.FieldsSeq(f.Closed.Rules) {
		if name, text, isConstant := strings.Cut(word, "="); isConstant {
			r.Set = append(r.Set, diagnose.Value{Name: name, Text: text})
		} else {
			r.As = word
		}
	}
	c, err := r.Compare(models, f)
	if err != nil {
		t.Fatal(err)
	}
	if !c.Broken[0] || c.Broken[1] || c.Recovery != nil && c.Recovery.Broken {
		t.Errorf("%s does not stop the counterexample to %s", r, f.Property.Name)
	}
	entry := models[0]
	before, after := known.EffectiveValues(entry, f.Constants), known.EffectiveValues(entry, c.Constants)
	constants, _ := entry.Constants(f.Constants)
	for _, k := range constants {
		if before[k.Name] == after[k.Name] {
			continue
		}
		changed = append(changed, k.Name)
		// Balanced recovery replaces the election of the last known leader, so it lacks that election's safeguard.
		isRemoved := k.Name == "last_known_leader_must_be_alive" && after["recovery"] == "balanced"
		isSwitchInBoth := k.Switch && !k.NotThere && !isRemoved
		if r.As == "" && isSwitchInBoth && known.Protects(entry.Variants(), k, before[k.Name]) {
			t.Errorf("%s turns off the safeguard %s", r, k.Name)
		}
	}
	if slices.Contains(changed, "elr") && (after["strict_min_isr_hw"] != "on" || after["unclean_restart_leaves_isr"] != "on") {
		t.Errorf("%s lacks the prerequisites of the ELR", r)
	}
	return changed
}

// wantCoverage requires that the text of a fix says how far it was tested, and that mc replay agrees.
func wantCoverage(t *testing.T, models registry.Models, entry *registry.Entry, p report.Property) (kind string) {
	t.Helper()
	kind, pattern := "limited", `limit stopped the search|check still fails|no run within these bounds|A theorem|the same guarantee`
	if p.Diagnosis.Confirmed {
		kind, pattern = "confirmed", `in the same order|A theorem|no run within these bounds|check still fails|the same guarantee`
	} else if p.Diagnosis.RemainingLength > 0 {
		kind, pattern = "partial", `(?i)only this trace.* Another trace (with the same faults )?still violates`
	}
	text := p.Trace.Closed.Words
	if !regexp.MustCompile(pattern).MatchString(text) || regexp.MustCompile(`cannot happen|is impossible`).MatchString(text) {
		t.Errorf("the text of a %s fix is %q", kind, text)
	}
	if kind != "limited" {
		if c, err := diagnose.ReplayWithFix(t.Context(), models, entry, p.Trace); c == nil || c.Confirmed != p.Diagnosis.Confirmed {
			t.Errorf("the replay contradicts %q (error: %v)", text, err)
		}
	}
	return kind
}

// ticketIsNoFix lists the specs whose title begins with a ticket that is not meant to stop their trace.
var ticketIsNoFix = []string{
	// The title says what remains possible with the ticket's change.
	"elr-delayed-registration-search", "kafka-13141-three-replicas-broken", "kafka-6361-three-replicas-broken",
	"kafka-7415-three-replicas-broken", "kafka-8346-own-partition", "kafka-13916-progress-idle-follower-fixed",
	"kafka-14296-progress-slow-shutdown-fixed", "kafka-15021-progress-idle-follower-fixed", "leader-epochs-repair-divergence",
	"kip-966-isr-does-not-heal-around-silent-followers", "kip-966-isr-does-not-heal-without-return",
	"kip-966-isr-does-not-heal-without-second-return", "lesson-last-known-leader", "lesson-two-power-failures",
	"strict-min-isr-alone", "two-power-failures", "unflushed-writes-broken",
	// The model has no fix for the ticket.
	"kafka-4313-control", "kafka-20716-broken", "kafka-20716-search-broken", "kafka-20716-progress-broken",
	// The spec removes an action, which a replay cannot restore.
	"lost-alter-partition-not-retried", "lost-alter-partition-script",
}

// changeOfTicket has the change behind the title of each spec for which mc names a setting or another ticket.
var changeOfTicket = map[string]diagnose.Value{
	"jepsen-2013-broken":                 {Name: "unclean_elections", Text: "0"},
	"unclean-election-by-default-broken": {Name: "unclean_elections", Text: "0"},
	"lesson-kip-497-eager-shrink":        {Name: "shrink_isr_before_confirmation", Text: "off"},
	"isr-shrink-unconfirmed":             {Name: "shrink_isr_before_confirmation", Text: "off"},
	"elr-without-strict-min-isr":         {Name: "strict_min_isr_hw", Text: "on"},
}

var titleTicket = regexp.MustCompile(`^((?:KAFKA|KIP)-\d+):`)

func TestShippedFixesStopTheirTraces(t *testing.T) {
	testtier.Long(t)
	_, s := kafkaSuite()
	counts := map[string]int{}
	sample := strings.Fields(`kafka-9539-search-broken kafka-1382-broken kafka-2477-broken kafka-6604-broken kafka-15608-broken
		kafka-14296-broken kafka-14372-progress-broken kafka-13790-broken-late-metadata kafka-16540-broken two-power-failures
		lesson-last-known-leader`)
	for _, spec := range failingSpecs(t, s, testtier.Pick(sample, nil)) {
		t.Run(spec.Name, func(t *testing.T) {
			entry, out := runSpec(t, s, spec)
			var results []*report.Property
			for i := range out.Properties {
				results = append(results, &out.Properties[i])
			}
			if err := diagnose.Explain(t.Context(), diagnose.Counterexample{Models: s.Models, Entry: entry}, nil, explorer.Options{}, results...); err != nil {
				t.Fatal(err)
			}
			title, isFixedByTicket := titleTicket.FindStringSubmatch(spec.Title), false
			for _, p := range out.Properties {
				switch f := p.Trace; {
				case p.Verdict != model.Violated || p.Script || f == nil:
				case f.Closed == nil:
					counts["no fix"]++
					isFixedByTicket = isFixedByTicket || counterpartStops(s, entry, f)
				default:
					counts[wantCoverage(t, s.Models, entry, p)]++
					changed := replayNamedFix(t, s.Models, f)
					isFixedByTicket = isFixedByTicket || title != nil && belongsTo(entry, title[1], f, changed)
				}
			}
			if title != nil && !slices.Contains(ticketIsNoFix, spec.Name) {
				if counts["titles"]++; !isFixedByTicket {
					t.Errorf("%s does not stop the trace of %q", title[1], spec.Title)
				}
			}
			shown := (&report.Report{Outcome: out}).Trace()
			if strings.HasSuffix(spec.Name, "-late-metadata") && shown.Closed.Rules != "reapply_same_partition_epoch=off" {
				t.Errorf("the spec shows another bug: %s", shown.Closed.Words)
			}
		})
	}
	t.Log(counts)
}

// belongsTo reports whether the fix of f names a ticket, or changes one of its constants.
func belongsTo(entry *registry.Entry, ticket string, f *traces.File, changed []string) bool {
	if v, isListed := changeOfTicket[f.Spec.Name]; isListed {
		c, err := diagnose.Rules{Set: []diagnose.Value{v}}.Compare(registry.Models{entry}, f)
		return err == nil && !c.Broken[1]
	}
	var own []string
	if bug := entry.Profile(nil).History.Bug([]string{ticket}, func(_, _ string) bool { return true }); bug != nil {
		own = bug.Constants
	}
	constants, _ := entry.Constants(f.Constants)
	isNamed := f.Closed.Ref != "" && (f.Closed.Ref == ticket || f.Closed.Ref == proposalOf[ticket])
	return isNamed || slices.ContainsFunc(constants, func(k model.Constant) bool {
		return slices.Contains(changed, k.Name) && (slices.Contains(own, k.Name) || slices.Contains(strings.Split(k.Ref, ", "), ticket))
	})
}

// proposalOf has the KIPs that fix some tickets.
var proposalOf = map[string]string{"KAFKA-1211": "KIP-101", "KAFKA-6880": "KIP-320", "KAFKA-13916": "KIP-841", "KAFKA-14139": "KIP-903"}

// counterpartStops reports whether the model of NAME-fixed stops a trace of NAME-broken.
func counterpartStops(s *suite.Suite, entry *registry.Entry, f *traces.File) bool {
	spec, err := s.Embedded(strings.TrimSuffix(f.Spec.Name, "-broken") + "-fixed")
	if err == nil {
		_, err = s.Resolve(spec)
	}
	if err != nil {
		return false
	}
	c, err := entry.Compare(f, entry, spec.Constants(), [2]string{})
	return err == nil && !c.Broken[1]
}

// randomConstants returns a version, a size and faults. Half of the results also invert one switch.
func randomConstants(entry *registry.Entry, random *rand.Rand) map[string]string {
	versions, replicas := entry.Variants().All(), 2+random.IntN(2)
	between := func(least, most int) string { return fmt.Sprint(least + random.IntN(most-least+1)) }
	set := map[string]string{
		"generation": versions[random.IntN(len(versions))].Name, "replicas": fmt.Sprint(replicas), "min_insync_replicas": between(1, 2),
		"records": between(1, 2), "process_crashes": between(0, 1), "power_failures": between(0, 1), "session_expirations": between(1, 3), "session_recoveries": between(0, 1),
		"planned_elections": between(0, 1), "lag_timeouts": between(0, 1), "max_leader_epoch": "4",
	}
	constants, _ := entry.Constants(set)
	switches := slices.DeleteFunc(slices.Clone(constants), func(k model.Constant) bool {
		return !k.Switch || k.NotThere || k.Role != model.OfVariant || k.Needs != nil
	})
	if k := switches[random.IntN(len(switches))]; random.IntN(2) == 0 {
		set[k.Name] = map[string]string{"on": "off", "off": "on"}[k.Default]
	}
	return set
}

func TestFixesOfRandomChecksStopTheirTraces(t *testing.T) {
	testtier.Long(t)
	entry, s := kafkaSuite()
	bugs, err := known.Bugs(s, entry)
	if err != nil {
		t.Fatal(err)
	}
	properties := []string{"committed-on-leader", "committed-on-leader", "committed-somewhere", "every-hw-within-running-isr", "log-matching-below-hw"}
	random, counts := rand.New(rand.NewPCG(120, 3)), map[string]int{}
	for counts["failing checks"] < testtier.Pick(8, 200) {
		set, property := randomConstants(entry, random), properties[random.IntN(len(properties))]
		if _, err := entry.Vocabulary(set); err != nil { // The model rejects some combinations.
			continue
		}
		out, err := entry.Check(t.Context(), registry.Job{Set: set, Options: explorer.Options{Workers: 1, Check: []string{property}, MaxStates: 100_000}})
		if err != nil {
			t.Fatal(err)
		} else if !diagnose.Applies(&out.Properties[0]) {
			continue
		}
		counts["failing checks"]++
		t.Run(fmt.Sprint(counts["failing checks"]), func(t *testing.T) {
			if err := diagnose.Explain(t.Context(), diagnose.Counterexample{Entry: entry}, bugs, explorer.Options{}, &out.Properties[0]); err != nil {
				t.Fatal(err)
			}
			p := out.Properties[0]
			if t.Log(property, set, p.Trace.Closed); p.Trace.Closed != nil {
				replayNamedFix(t, s.Models, p.Trace)
				counts[wantCoverage(t, s.Models, entry, p)]++
			}
		})
	}
	if t.Log(counts); counts["confirmed"] < counts["failing checks"]/2 {
		t.Error("most checks have no confirmed fix")
	}
}
