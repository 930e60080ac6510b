package faircycle

// This file builds the Kafka models of the tests.

import (
	"cmp"
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	invariants "mc/invariants/kafka"
	"mc/model"
	"mc/model/kafka/script"
	"mc/model/predicate"
	"mc/model/transition"
)

var configurations = flag.Int("configurations", 0, "the number of random configurations of each test")

func newRand() *rand.Rand {
	seed, _ := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "101"), 10, 64)
	return rand.New(rand.NewPCG(seed, 966))
}

const (
	// repairs has the settings of a liveness check.
	repairs = "state_reduction=on stop_includes_expiration=on max_leader_epoch=7 fetch_response_hw=after next_leader=any session_recoveries=3 "
	// elr is the design of elr mode, under which every reduction applies.
	elr = "generation=kip-966 reapply_same_partition_epoch=off reelection_resets_follower_state=on hw_waits_for_caught_up=off "
	// pair is a small cluster.
	pair = "replicas=2 min_insync_replicas=1 records=1 session_expirations=1 lag_timeouts=1 "
)

// constants parses assignments, of which the last one for each constant counts.
func constants(assignments string) map[string]string {
	set := map[string]string{}
	for assignment := range strings.FieldsSeq(assignments) {
		name, value, _ := strings.Cut(assignment, "=")
		set[name] = value
	}
	return set
}

// A subject is a Kafka model with some predicates. Each is named after its text.
type subject struct {
	set   map[string]string
	m     *transition.System
	words *predicate.Vocabulary
}

func build(set map[string]string, predicates ...string) (*subject, error) {
	var questions []predicate.Question
	for _, text := range predicates {
		questions = append(questions, predicate.Question{Name: text, Text: text, EventuallyAlways: true})
	}
	template := predicate.Template(*invariants.Template, script.Ask, questions)
	m, values, err := template.Build(set)
	if err != nil {
		return nil, err
	}
	words, err := script.Ask(m, values)
	return &subject{set: set, m: transition.Of(m), words: words}, err
}

func mustBuild(t *testing.T, assignments string, predicates ...string) *subject {
	t.Helper()
	s, err := build(constants(assignments), predicates...)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

var assumptions = []string{"all", "gone", "silent", "gone", "none"}

// stallSwitches cause stalls or livelocks.
var stallSwitches = []string{"cache_without_batch_epochs=on", "skip_divergence_check=on", "update_hw_after_isr_change=off", "leader_misses_isr_updates=on isr_update=zk-cas",
	"ignore_metadata_during_shutdown=on controlled_shutdowns=1", "fence_one_at_a_time=off session_expirations=2", "out_of_range=retry", "out_of_range=halt",
	"last_known_leader_must_be_alive=off", "hw_waits_for_caught_up=on", "idle_follower_stays_in_isr=off", "isr_join_needs_unfenced_broker=off",
	"track_acks=with-hw", "track_acks=separate", "restart=in-steps process_crashes=1", "restart_before_fence=on", "unclean_elections=7", "planned_elections=1",
	"min_isr_changes=1", "min_isr_changes=1 fence_min_isr_change=on", "single_controller=off", "lost_isr_responses=1", "partial_loss=on",
	"max_leader_epoch=1", "max_leader_epoch=2", "max_leader_epoch=3", "session_recoveries=0", "stop_includes_expiration=off"}

// randomSet draws small bounds, a mode or a release, and up to three switches.
func randomSet(r *rand.Rand) map[string]string {
	pick := func(values ...string) string { return values[r.IntN(len(values))] }
	version := elr + "elr=" + pick("on", "off") + " truncation=" + pick("on-fetch", "on-fetch", "fenced-high-watermark")
	if r.IntN(3) == 0 {
		version = "generation=" + pick(invariants.Template.Variants.Names()...)
	}
	set := constants(repairs + version)
	maps.Copy(set, map[string]string{"replicas": pick("2", "2", "2", "3"), "min_insync_replicas": pick("1", "2"), "records": pick("1", "1", "2"),
		"session_expirations": pick("0", "1", "1", "2"), "lag_timeouts": pick("0", "1", "1", "2"), "process_crashes": pick("0", "0", "1"), "power_failures": pick("0", "0", "1")})
	for range r.IntN(3) {
		maps.Copy(set, constants(pick(stallSwitches...)))
	}
	all, _ := invariants.Template.Constants(nil) // The default constants are valid.
	if c := all[r.IntN(len(all))]; c.Switch && c.Role == model.OfVariant {
		set[c.Name] = pick("on", "off")
	}
	return set
}

var predicates = []string{
	"isr = brokers",
	"leader != none",
	"leader != none or size(fenced) > 1",
	"size(fenced) > 1 or leader = none or sees(leader) contains committed",
	"all x: x in fenced or log(x) contains committed",
	"leader = none or under_min_isr or hw(leader) = leo(leader)",
	"leader = none or all x in isr: hw(x) = hw(leader)",
	"leader = none or all x: x in fenced or leo(x) = leo(leader)",
	"all x: pending(x) = none",
	"all x: up(x)",
	"all x: role(x) != idle",
	"size(leaders) <= 1",
	"all x: x in fenced or epoch(x) = leader_epoch",
	"leader = none or all x in isr: x = leader or lag(x) = 0",
	"b2 in isr or b2 in fenced",
	"size(committed) = 0 or leader = none or r1 in log(leader)",
}

// livenessProperties returns the names of the predicates and of the built-in liveness properties.
func (s *subject) livenessProperties() (names []string) {
	for _, p := range s.m.Properties {
		if p.Kind.Temporal() {
			names = append(names, p.Name)
		}
	}
	return names
}
