package kafka

import (
	"fmt"
	"hash/maphash"
	"math/bits"
	"slices"
	"sync"
	"testing"
	"unsafe"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/modeltest"
)

// variants are small runs that together fire every rule and use every part
// of the state.
var variants = []map[string]string{
	{"generation": "hw-truncation", "process_crashes": "1", "restart_before_fence": "on"},
	{"generation": "kip-101", "process_crashes": "1", "planned_elections": "1"},
	{"generation": "kip-101", "records": "0", "planned_elections": "1", "controller_failovers": "1"},
	{"generation": "kip-101", "records": "0", "zk_retry_conflicts_with_own_write": "on", "lag_timeouts": "2", "lost_isr_responses": "1"},
	{"generation": "kip-279", "delayed_epoch_responses": "on", "unclean_elections": "1", "power_failures": "1"},
	{"generation": "kip-320", "planned_elections": "2", "records": "2", "fetch_records": "2", "controlled_shutdowns": "1"},
	{"generation": "2.8", "planned_elections": "2", "lost_isr_responses": "1"},
	{"generation": "kip-497", "two_step_isr_expansion": "on", "controller_errors": "1", "single_controller": "off", "fence_one_at_a_time": "off", "session_expirations": "2"},
	{"generation": "3.5", "epoch_cache": "derived", "planned_elections": "1", "process_crashes": "1"},
	{"generation": "kip-903", "power_failures": "1", "flushes": "1", "partial_loss": "on", "records": "3", "track_restarts": "on"},
	{"generation": "kip-966", "replicas": "3", "power_failures": "1", "process_crashes": "1", "track_acks": "separate", "produce_timeouts": "1"},
	{"generation": "kip-966", "min_isr_changes": "1", "acks": "any", "track_acks": "with-hw", "reads": "2", "checkpoints": "1", "process_crashes": "1"},
	{"generation": "kip-966", "controlled_shutdowns": "2", "recovery": "balanced", "process_crashes": "1", "retry_empties_isr": "on", "lost_isr_responses": "1"},
	{"generation": "kip-903", "metadata": "any-newer", "planned_elections": "1", "session_expirations": "1", "lag_timeouts": "1", "same_epoch_keeps_state": "off"},
	{"generation": "kip-903", "reassignments": "1", "replicas": "3"},
	{"generation": "kip-903", "fetch_waits": "on", "planned_elections": "1"},
	{"generation": "kip-497", "reassignment": "process", "reassignments": "1", "reassignment_cancellations": "1", "replicas": "3", "initial_replicas": "2", "records": "0"},
	{"generation": "kip-320", "reassignment": "process", "reassignments": "2", "replicas": "3", "initial_replicas": "1", "session_expirations": "0"},
	{"generation": "kip-966", "reassignment": "process", "reassignment_requests": "any", "reassignments": "2", "replicas": "3", "records": "0"},
	{"generation": "kip-966", "admin_unclean_elections": "1", "disk_replacements": "1", "session_expirations": "2", "max_leader_epoch": "3"},
	{"generation": "4.1", "replicas": "2", "records": "0", "controlled_shutdowns": "1", "disk_replacements": "1", "session_expirations": "0"},
	{"generation": "kip-966", "replicas": "1", "power_failures": "1"},
	{"generation": "kip-101", "reassignment": "process", "fetcher_failures": "1", "planned_elections": "1"},
	{"generation": "kip-966", "restart": "in-steps", "process_crashes": "1", "controlled_shutdowns": "1"},
	{"generation": "kip-966", "reassignments": "1", "replicas": "3", "process_crashes": "1"},
	{"generation": "kip-497", "drop_stale_fetches": "off", "planned_elections": "2", "log_dir_moves": "1", "log_dir_move_keeps_epoch": "off"},
	{"generation": "kip-320", "drop_stale_epoch_responses": "off", "delayed_epoch_responses": "on", "planned_elections": "1", "reads": "1", "consumer_read_atomic": "off"},
	{"generation": "2.1", "fetcher_failures": "2", "planned_elections": "1"},
	{"generation": "kip-903", "acks": "any", "track_acks": "with-hw", "records": "2", "retries": "1", "idempotence": "on", "planned_elections": "1"},
	{"generation": "2.1", "checkpoints": "1", "early_checkpoints": "1", "process_crashes": "1", "restart_before_fence": "on",
		"session_expirations": "0", "lag_timeouts": "0", "fetch_response_hw": "after", "max_leader_epoch": "0"},
	{"generation": "2.1", "torn_writes": "on", "power_failures": "1", "process_crashes": "1", "restart_before_fence": "on"},
	{"generation": "kip-966", "torn_writes": "on", "power_failures_during_load": "1", "controlled_shutdowns": "1", "dir_failures": "1", "records": "2"},
	{"generation": "kip-320", "failed_appends": "1", "process_crashes": "1", "records": "2", "restart_before_fence": "on"},
	{"generation": "3.7", "dir_failures": "1", "planned_elections": "1"},
	{"generation": "kip-903", "fetcher_failures": "1", "planned_elections": "2", "truncation_of_removed_kills_thread": "on", "fetcher_truncates_removed_partition": "on"},
	{"generation": "kip-320", "track_acks": "with-hw", "transaction_markers": "2", "unclean_elections": "1", "session_expirations": "1"},
	{"generation": "3.3", "consumer": "on", "fetch_from_follower": "on"},
	{"generation": "0.11", "records": "2", "retentions": "1", "planned_elections": "1", "hw_waits_for_caught_up": "off"},
	{"generation": "2.1", "records": "2", "deletes": "1", "process_crashes": "1", "checkpoints": "2", "session_expirations": "1", "fetch_response_log_start": "after"},
	{"generation": "2.8", "records": "2", "retentions": "1", "planned_elections": "2", "hw_waits_for_caught_up": "off", "lag_timeouts": "0"},
	{"generation": "3.6", "records": "2", "remote_segment_copies": "1", "retentions": "2", "session_expirations": "0", "hw_waits_for_caught_up": "off", "fetch_response_hw": "after",
		"max_leader_epoch": "0"},
	{"generation": "3.6", "records": "1", "remote_segment_copies": "1", "retentions": "2", "session_expirations": "0", "lag_timeouts": "0", "fetch_response_hw": "after", "planned_elections": "1",
		"process_crashes": "1", "restart_before_fence": "on", "checkpoints": "1"},
	{"generation": "kip-101", "records": "2", "reads_beyond_end": "on", "process_crashes": "1", "acks": "any", "track_acks": "with-hw"},
	{"generation": "2.1", "records": "2", "out_of_range_list_offsets": "in-steps", "out_of_range_empties_log": "on", "unclean_elections": "1",
		"hw_waits_for_caught_up": "off"},
	{"generation": "kip-966", "last_fetched_epoch_kept": "off", "shrink_isr_before_confirmation": "on", "planned_elections": "1", "cache_repaired_on_load": "off", "power_failures": "1"},
}

func build(t testing.TB, set map[string]string) *model.Model[State] {
	t.Helper()
	full := map[string]string{"replicas": "2", "min_insync_replicas": "1"}
	for k, v := range set {
		full[k] = v
	}
	m, _, err := Template.Build(full)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestStateTakesWholeLines: states lie one behind the other, and one that does not end
// with a line of the cache lets those behind it straddle lines: exploring took 1.3 times
// as long.
func TestStateTakesWholeLines(t *testing.T) {
	const line = 64
	var s State
	if size := unsafe.Sizeof(s); size%line != 0 || unsafe.Offsetof(s.Brokers)%8 != 0 || unsafe.Sizeof(s.Brokers[0])%8 != 0 {
		t.Errorf("a state takes %d bytes, its brokers begin at %d and take %d: make it whole lines of %d, and brokers whole words",
			size, unsafe.Offsetof(s.Brokers), unsafe.Sizeof(s.Brokers[0]), line)
	}
}

func TestConform(t *testing.T) {
	testtier.Long(t)
	for _, set := range variants {
		t.Run(fmt.Sprint(set), func(t *testing.T) { modeltest.Conform(t, build(t, set), testtier.Pick(200, 1500)) })
	}
}

// reach collects the first states of m, as they are told apart.
func reach(m *model.Model[State], limit int) []State {
	states, _ := reaching(m, limit, func(model.Action) {})
	return states
}

// reaching is reach, and the number of steps that these states have; each is told.
func reaching(m *model.Model[State], limit int, each func(model.Action)) (all []State, steps int) {
	seen, seed := map[uint64]bool{}, maphash.MakeSeed()
	states := make([]State, 0, limit)
	add := func(s State) {
		if m.Forgets != nil {
			m.Forgets.Apply(&s)
		}
		if h := maphash.Comparable(seed, s); !seen[h] && len(states) < limit {
			seen[h] = true
			states = append(states, s)
		}
	}
	m.Init(add)
	out := model.NewSteps(func(a model.Action, s *State) {
		steps++
		each(a)
		add(*s)
	})
	for i := 0; i < len(states); i++ {
		s := states[i]
		m.Expand(&s, out)
	}
	return states, steps
}

func TestEveryRuleFires(t *testing.T) {
	testtier.Long(t)
	fired := map[string]bool{}
	var rules []model.Rule[State]
	for _, set := range variants {
		m := build(t, set)
		rules = m.Rules
		reaching(m, testtier.Pick(6000, 20000), func(a model.Action) { fired[m.Rules[a.Rule].Name] = true })
	}
	for _, r := range rules {
		if !fired[r.Name] {
			t.Errorf("no variant fires %s", r.Name)
		}
	}
}

type taken struct {
	action model.Action
	after  State
}

func successors(m *model.Model[State], s State) []taken {
	w := takers.Get().(*taker)
	defer takers.Put(w)
	w.all = make([]taken, 0, max(8, len(w.all)))
	m.Expand(&s, w.out)
	return w.all
}

// takers are reused: what steps are gathered in takes longer to make than to expand a
// state, and knows the rules of the model that it had last.
var takers = sync.Pool{New: func() any {
	w := &taker{}
	w.out = model.NewSteps(func(a model.Action, n *State) { w.all = append(w.all, taken{a, *n}) })
	return w
}}

type taker struct {
	out *model.Gatherer[State]
	all []taken
}

// TestNarrowSteps expands reached states with whole copies and with narrow
// ones: the steps must be the same.
func TestNarrowSteps(t *testing.T) {
	testtier.Long(t)
	for _, set := range variants {
		m := build(t, set)
		var narrow []taken
		out := model.NewSteps(func(a model.Action, n *State) { narrow = append(narrow, taken{a, *n}) })
		out.Narrow(m.Widest)
		for _, s := range reach(m, testtier.Pick(200, 1000)) {
			narrow = narrow[:0]
			m.Expand(&s, out)
			if whole := successors(m, s); !slices.Equal(whole, narrow) {
				t.Fatalf("%v: %d steps become %d others, in\n%+v", set, len(whole), len(narrow), s)
			}
		}
	}
}

// TestRulesDoNotReadGhosts scrambles the ghosts of reached states: the same
// actions must be enabled with the same effect on everything else.
func TestRulesDoNotReadGhosts(t *testing.T) {
	testtier.Long(t)
	scrambled := Ghosts{AckedAll: 0x5a, AckedOne: 2, Nacked: 4, Conflict: true, ReadConflict: true, AfterAppend: true, Suspects: 3, Latest: 2, Deleted: 1}
	scrambled.Committed = Log{Records: [Capacity]Record{NewRecord(3, 7), NewRecord(1, 2)}, End: 2}
	scrambled.Consumed = Log{Records: [Capacity]Record{NewRecord(2, 5)}, End: 1}
	for _, set := range variants {
		m := build(t, set)
		for _, s := range reach(m, testtier.Pick(300, 4000)) {
			other := s
			other.Ghosts = scrambled
			plain, strange := successors(m, s), successors(m, other)
			if len(plain) != len(strange) {
				t.Fatalf("%v: %d steps become %d with other ghosts, in\n%+v", set, len(plain), len(strange), s)
			}
			for i := range plain {
				plain[i].after.Ghosts, strange[i].after.Ghosts = Ghosts{}, Ghosts{}
				if plain[i] != strange[i] {
					t.Fatalf("%v: %s reads a ghost", set, m.Text(plain[i].action))
				}
			}
		}
	}
}

func TestExpandDoesNotAllocate(t *testing.T) {
	for _, set := range variants {
		m := build(t, set)
		states := reach(m, testtier.Pick(100, 300))
		out := model.NewSteps(func(model.Action, *State) {})
		if n := testing.AllocsPerRun(3, func() {
			for i := range states {
				m.Expand(&states[i], out)
			}
		}); n != 0 {
			t.Errorf("%v: %v allocations in %d expansions", set, n, len(states))
		}
	}
}

// TestPackedWidth holds the promise about the default bounds of three
// brokers: a state packs into four words, or three with one request at a time.
func TestPackedWidth(t *testing.T) {
	for requests, words := range map[string]int{"per-leader": 4, "one": 3} {
		m := build(t, map[string]string{"generation": "kip-966", "replicas": "3", "min_insync_replicas": "2",
			"power_failures": "1", "session_expirations": "3", "session_recoveries": "3", "lag_timeouts": "0", "max_leader_epoch": "3",
			"fetch_response_hw": "after", "hw_waits_for_caught_up": "off", "alter_requests": requests})
		if bits := popcount(*m.Widest); bits > words*64 {
			t.Errorf("%s: a state takes %d bits", requests, bits)
		}
	}
}

// popcount is the number of bits that are set in a state.
func popcount(s State) (n int) {
	for _, b := range (*[unsafe.Sizeof(s)]byte)(unsafe.Pointer(&s)) {
		n += bits.OnesCount8(b)
	}
	return n
}

// TestUsedWords: to pack a state takes as long as it has words that a run uses, so what
// every run uses shares them. When these fields lay between others the flagship used 38.
func TestUsedWords(t *testing.T) {
	m := build(t, map[string]string{"generation": "kip-966", "replicas": "3", "min_insync_replicas": "2",
		"session_expirations": "2", "session_recoveries": "2", "track_acks": "with-hw"})
	used := 0
	for _, word := range (*[unsafe.Sizeof(State{}) / 8]uint64)(unsafe.Pointer(m.Widest)) {
		if word != 0 {
			used++
		}
	}
	if used > 29 {
		t.Errorf("the flagship uses %d words of a state: put fields that few runs use behind those that every run does", used)
	}
}
