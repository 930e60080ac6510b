package reference

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
)

// bounded are how often what may happen in a random run, most of them rarely.
var bounded = map[string]int{"process_crashes": 2, "power_failures": 2, "controlled_shutdowns": 2, "session_expirations": 4, "session_recoveries": 3,
	"planned_elections": 3, "unclean_elections": 2, "min_isr_changes": 2, "reassignments": 2, "lag_timeouts": 3,
	"checkpoints": 3, "flushes": 3, "lost_isr_responses": 3, "log_dir_moves": 3, "reads": 3, "fetcher_failures": 3, "controller_errors": 2,
	"retries": 1, "reassignment_cancellations": 2, "early_checkpoints": 2, "power_failures_during_load": 2, "failed_appends": 2, "dir_failures": 2,
	"controller_failovers": 2, "deletes": 3, "retentions": 3, "remote_segment_copies": 2, "admin_unclean_elections": 2, "disk_replacements": 2}

// wanted are keys without which budgets are spent to little purpose.
var wanted = map[string][2]string{"power_failures": {"partial_loss", "on"}, "log_dir_moves": {"log_dir_move_keeps_epoch", "off"},
	"reads": {"consumer_read_atomic", "off"}, "session_expirations": {"fence_one_at_a_time", "off"},
	"lost_isr_responses": {"two_step_isr_expansion", "on"}, "reassignments": {"reassignment", "process"}, "controlled_shutdowns": {"clean_shutdown_detection", "on"},
	"power_failures_during_load": {"torn_writes", "on"}, "dir_failures": {"broker_survives_dir_failure", "on"}}

// rare are mixtures that chance seldom makes; each seed has one of them, if the
// rest of its configuration allows it.
var rare = []map[string]string{
	{},
	{"records": "3", "power_failures": "1", "partial_loss": "on"},
	{"isr_update": "alter-partition", "elr": "on", "recovery": "last-leader", "process_crashes": "2", "session_expirations": "3"},
	{"isr_update": "alter-partition", "elr": "on", "recovery": "balanced", "power_failures": "2", "unclean_elections": "1"},
	{"isr_update": "alter-partition", "elr": "on", "recovery": "aggressive", "power_failures": "2", "session_expirations": "3"},
	{"truncation": "epoch-pair", "delayed_epoch_responses": "on", "planned_elections": "2"},
	{"track_acks": "separate", "produce_timeouts": "1"},
	{"fetcher_truncates_removed_partition": "on", "planned_elections": "3"},
	{"fence_fetch": "on", "fetch_session_omits_epoch": "on", "planned_elections": "2"},
	{"partition_error_kills_fetcher": "on", "fetcher_failures": "2", "planned_elections": "2"},
	{"truncation_of_removed_kills_thread": "on", "planned_elections": "3"},
	{"records": "2", "retries": "2", "track_acks": "separate", "acks": "any"},
	{"fail_produce_on_leader_change": "off", "track_acks": "separate", "produce_timeouts": "1", "planned_elections": "3"},
	{"fail_produce_on_leader_change": "off", "track_acks": "with-hw", "records": "2", "planned_elections": "3"},
	{"records": "2", "transaction_markers": "2", "track_acks": "with-hw", "unclean_elections": "1", "consumer": "on", "planned_elections": "1"},
	{"records": "2", "transaction_markers": "1", "track_acks": "separate", "planned_elections": "2"},
	{"fetch_waits": "on", "records": "3", "planned_elections": "2"},
	{"fetch_waits": "on", "drop_stale_fetches": "off", "records": "2", "planned_elections": "3"},
	{"consumer": "on", "fetch_from_follower": "on", "read_replica_may_lag": "on", "records": "3"},
	{"consumer": "on", "fetch_from_follower": "on", "planned_elections": "2", "records": "2"},
	{"consumer": "on", "unclean_elections": "2", "auto_offset_reset": "latest", "records": "3", "planned_elections": "2", "read_above_hw_is_error": "on"},
	{"records": "3", "retries": "1", "idempotence": "on", "planned_elections": "3"},
	{"records": "3", "deletes": "1", "idempotence": "on"},
	{"records": "4", "retries": "2", "idempotence": "on", "planned_elections": "3", "transaction_markers": "1"},
	{"reassignment": "process", "reassignments": "2", "initial_replicas": "2", "reassignment_cancellations": "1"},
	{"reassignment": "process", "reassigned_by": "zookeeper", "reassignments": "3", "initial_replicas": "1"},
	{"reassignment": "process", "unassigned_fetch": "fails", "fetcher_failures": "2"},
	{"checkpoints": "2", "early_checkpoints": "2", "process_crashes": "2", "checkpoint_drops_unhosted": "on"},
	{"torn_writes": "on", "power_failures": "2", "process_crashes": "1", "recovery_point_at_end_after_recovery": "on", "records": "2"},
	{"torn_writes": "on", "power_failures": "1", "power_failures_during_load": "2", "controlled_shutdowns": "1", "clean_shutdown_file_removed_late": "on"},
	{"torn_writes": "on", "power_failures": "2", "dir_failures": "2", "load_error_stops_cleanly": "on", "partial_loss": "on", "records": "3"},
	{"failed_appends": "2", "append_after_failed_append": "on", "process_crashes": "2", "records": "4", "restart_before_fence": "on"},
	{"dir_failures": "2", "broker_survives_dir_failure": "on", "replica_recreated_in_other_dir": "on", "records": "2"},
	{"elr": "on", "lost_dir_keeps_clean_shutdown": "on", "disk_replacements": "2", "controlled_shutdowns": "2", "track_restarts": "on"},
	{"log_start_replicated": "on", "deletes": "2", "records": "3", "fetch_records": "1", "process_crashes": "1", "checkpoints": "2"},
	{"retentions": "2", "records": "2", "hw_stays_above_start": "off", "process_crashes": "1", "checkpoints": "1", "planned_elections": "3", "restart_before_fence": "on"},
	{"retentions": "2", "records": "3", "planned_elections": "2", "unclean_elections": "1", "out_of_range": "truncate"},
	{"reads_beyond_end": "on", "out_of_range_list_offsets": "in-steps", "out_of_range_empties_log": "on", "records": "3", "planned_elections": "1"},
	{"out_of_range_list_offsets": "in-steps", "unclean_elections": "2", "records": "3", "out_of_range": "truncate"},
	{"remote_storage": "on", "remote_segment_copies": "2", "retentions": "2", "records": "3", "planned_elections": "2", "unclean_elections": "1"},
	{"remote_storage": "on", "remote_segment_copies": "1", "retentions": "2", "records": "2", "process_crashes": "2", "checkpoints": "2", "planned_elections": "2"},
	{"isr_update": "zk-cas", "controller_failovers": "2", "planned_elections": "2", "deposed_controller_writes": "on"},
	{"isr_update": "zk-cas", "zk_retry_conflicts_with_own_write": "on", "lost_isr_responses": "2", "leader_misses_isr_updates": "on"},
	{"isr_update": "alter-partition", "zk_mode_brokers": "on", "migration_shrink_keeps_leader_epoch": "on", "session_expirations": "2"},
}

// draw is a configuration by seed: a generation or release, small bounds, and
// some of the other constants given another value than theirs.
func draw(seed uint64) run {
	random := rand.New(rand.NewPCG(seed, 1))
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	names := kafka.Variants.Names()
	r := run{name: fmt.Sprintf("seed %d", seed), seed: seed, set: map[string]string{
		"generation": names[int(seed)%len(names)], "replicas": pick("2", "3", "3", "3", "4"),
		"min_insync_replicas": pick("1", "2", "2", "3"), "max_leader_epoch": pick("1", "2", "3", "4")}}
	r.tryAll(rare[int(seed)%len(rare)])
	r.tryAll(map[string]string{"records": pick("1", "2", "2", "3")})
	for _, key := range slices.Sorted(maps.Keys(bounded)) {
		if random.IntN(3) == 0 && r.tryAll(map[string]string{key: fmt.Sprint(random.IntN(bounded[key] + 1))}) {
			if more, any := wanted[key]; any && r.set[key] != "0" && random.IntN(2) == 0 {
				r.tryAll(map[string]string{more[0]: more[1]})
			}
		}
	}
	if random.IntN(2) == 0 {
		r.tryAll(map[string]string{"track_acks": pick("with-hw", "separate")})
	}
	r.tryAll(map[string]string{"retries": "0", "transaction_markers": "0"}) // the twin's logs have room for few
	constants, _ := kafka.Template.Constants(r.set)
	constants = slices.DeleteFunc(constants, func(c model.Constant) bool { return c.Name == "next_leader" })
	random.Shuffle(len(constants), func(i, j int) { constants[i], constants[j] = constants[j], constants[i] })
	for _, c := range constants {
		if random.IntN(3) == 0 {
			r.tryAll(map[string]string{c.Name: other(c, random)})
		}
	}
	if seed%3 == 0 {
		r.tryAll(map[string]string{"next_leader": "any"})
	}
	return r
}

// tryAll gives constants values, if they have none yet and the mixture allows it.
func (r run) tryAll(values map[string]string) bool {
	before := maps.Clone(r.set)
	for key, value := range values {
		if _, given := r.set[key]; !given {
			r.set[key] = value
		}
	}
	if _, _, err := r.build(); err == nil {
		return true
	}
	clear(r.set)
	maps.Copy(r.set, before)
	return false
}

// other is a value of a constant.
func other(c model.Constant, random *rand.Rand) string {
	switch {
	case c.Switch:
		return [...]string{"on", "off"}[random.IntN(2)]
	case c.Choices != nil:
		return c.Choices[random.IntN(len(c.Choices))]
	}
	return fmt.Sprint(c.Min + random.IntN(min(4, c.Max-c.Min+1)))
}

// TestRandomConfigurations holds the model to the twin under mixtures of every
// generation, budget and switch, in a sample of their states.
func TestRandomConfigurations(t *testing.T) {
	if everything || testtier.Full() {
		sample(t, 1, configurations, width)
	} else {
		sample(t, 1, testtier.Few[uint64](configurations/2), 2)
	}
}

// TestOperations compares reassignments, requested elections and disk replacements.
func TestOperations(t *testing.T) {
	testtier.Long(t)
	for i, set := range []map[string]string{
		{"generation": "kip-966", "completes_with_lagging_replica": "on"},
		{"generation": "kip-966", "replicas": "4"},
		{"generation": "kip-903", "next_leader": "any", "unclean_elections": "1", "unclean_setting_ignored": "on"},
		{"generation": "kip-320"},
		{"generation": "kip-966", "initial_replicas": "1", "unclean_elections": "1"},
	} {
		r := run{name: fmt.Sprint("case ", i), set: set, seed: 1, width: testtier.Pick(25, 500), depth: 25}
		r.tryAll(map[string]string{"reassignment": "process", "reassignment_requests": "any", "reassignments": "3", "reassignment_cancellations": "1",
			"initial_replicas": "2", "session_expirations": "3", "max_leader_epoch": "7", "admin_unclean_elections": "1", "disk_replacements": "1"})
		fired := r.compare(t).fired
		if fired["ElectUnclean"] == 0 || fired["ReplaceDisk"] == 0 || (fired["ReassignOrdered"] == 0) != (set["next_leader"] == "any") {
			t.Errorf("%s: an operation was not compared: %v", r, fired)
		}
	}
}

// sample compares configurations by seed. Where they are many, each rule and each
// value of a key must have been among them.
func sample(t *testing.T, from, count uint64, width int) {
	fired, values, compared := map[string]int{}, map[string]int{}, 0
	for seed := from; seed < from+count; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := draw(seed)
			r.width, r.depth = width, 60
			n := r.compare(t)
			compared += n.distinct()
			r.noteValues(values)
			for name, times := range n.fired {
				fired[name] += times
			}
		})
	}
	t.Logf("%d configurations, %d states expanded; steps by rule: %v", count, compared, fired)
	if !everything {
		return
	}
	for _, r := range undrawn() {
		r.noteValues(values)
	}
	for _, rule := range rules {
		if fired[rule.name] == 0 {
			t.Errorf("%s was never compared; widen what draw gives", rule.name)
		}
	}
	constants, _ := kafka.Template.Constants(nil)
	for _, c := range constants {
		for v := range len(c.Choices) + 2 {
			if (c.Switch || v < len(c.Choices)) && values[c.Name+"="+c.Text(v)] == 0 {
				t.Errorf("%s=%s was never compared; widen what draw gives", c.Name, c.Text(v))
			}
		}
	}
}

// undrawn returns a run for each value that needs other constants than draw gives.
func undrawn() []run {
	runs := []run{{name: "sliding", set: map[string]string{"generation": "kip-966", "counter_normalization": "sliding", "max_leader_epoch": "0", "records": "2"}}}
	constants, _ := kafka.Template.Constants(nil)
	for _, c := range constants {
		for _, version := range c.Choices {
			if meant, err := kafka.Variants.Resolve(version); c.Name == "kafka_version" && err == nil {
				runs = append(runs, run{name: version, set: map[string]string{"generation": meant.Name, c.Name: version, "process_crashes": "1"}})
			}
		}
	}
	return runs
}

func TestUndrawnValues(t *testing.T) {
	testtier.Long(t)
	for _, r := range undrawn() {
		r.width, r.depth = testtier.Pick(2, width), testtier.Pick(15, 30) // A longer sliding run overflows the logs of the twin.
		t.Run(r.name, func(t *testing.T) { r.compare(t) })
	}
}

// noteValues counts the values of the run's constants that are no numbers.
func (r run) noteValues(values map[string]int) {
	if w, _, err := r.build(); err == nil {
		for key, text := range w.text {
			values[key+"="+text]++
		}
	}
}

// TestIdempotentTransactions checks that a transaction marker does not block
// the next record of an idempotent producer.
func TestIdempotentTransactions(t *testing.T) {
	r := run{name: "idempotent transactions", width: 50, depth: 25, set: map[string]string{
		"generation": "3.6", "replicas": "2", "min_insync_replicas": "1", "session_expirations": "0", "lag_timeouts": "0",
		"records": "2", "transaction_markers": "1", "idempotence": "on", "track_acks": "with-hw"}}
	if fired := r.compare(t).fired; fired["WriteMarker"] == 0 {
		t.Errorf("no marker was written: %v", fired)
	}
}
