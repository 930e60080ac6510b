package kafka

import (
	"strings"
	"testing"

	"mc/model"
	"mc/model/kafka/internal/catalog"
)

// published is the matrix of switches by generation, kept apart from Columns:
// "-" where a key has no meaning.
const published = `
truncation                      high-watermark epoch-offset epoch-pair epoch-pair on-fetch on-fetch on-fetch
fence_fetch                     - off off on on on on
fence_epoch_requests                    - off off on - - -
register_epoch_on_election      - off off on on on on
truncate_every_epoch_bump       - off off on on on on
isr_join_needs_epoch_start               off off off on on on on
idle_follower_stays_in_isr                off off off on on on on
always_truncate_epoch_cache             off off off off on on on
isr_update                      zk-cas zk-cas zk-cas zk-cas alter-partition alter-partition alter-partition
update_hw_after_isr_change           - - - - on on on
ignore_diverging_fetch_offset      - - - - on on on
alter_partition_checks_broker_epoch  - - - - on on on
unclean_restart_leaves_isr               - - - - off off on
ignore_hw_on_divergence                - - - - off on on
isr_join_needs_unfenced_broker             - - - - off on on
isr_join_checks_broker_epoch           - - - - off on on
hw_ignores_ineligible           - - - - off on on
drop_stale_fetches              on on on on off off on
drop_stale_epoch_responses              - on on on - - -
fetcher_truncates_removed_partition        - - - - off off off
append_checks_leader_epoch      - off off off off off on
deposed_controller_writes       on on on off - - -
fetch_session_omits_epoch           - - - off off off off
partition_error_kills_fetcher      on on on on off off off
checkpoint_drops_unhosted       on on on on off off off
clean_shutdown_file_removed_late    on on on on off off off
recovery_point_at_end_after_recovery on on on on off off off
load_error_stops_cleanly        off off on on on off off
append_after_failed_append      off off on on off off off
broker_survives_dir_failure           off off on on off off on
replica_recreated_in_other_dir  off off off off off off off
lost_dir_keeps_clean_shutdown   - - - - - - off
log_start_replicated            off on on on on on on
retention_stops_at_hw           off off on on on on on
hw_stays_above_start            off off on on on on on
divergence_before_range         - - - - off off off
remote_storage                  - off off off off on on
remote_offset_ignores_epoch_end          - - - - - on off
hw_position_must_be_local       - - - - - on off
start_checkpoint_skips_aligned  - - - - - on off
alter_partition_on_error            - - - - dropped again again
reapply_same_partition_epoch                - - - - on on on
reset_lag_timer_for_isr_only           off off off off off on on
shrink_bumps_leader_epoch       off off off off on off off
strict_min_isr_hw               off off off off off off on
elr                             off off off off off off on
clean_shutdown_detection        - - - - - - on
last_known_leader_must_be_alive - - - - - - on
fence_one_at_a_time             - - - - on on on
reassigned_by                   zookeeper zookeeper zookeeper zookeeper kraft kraft kraft
reassignment_raises_epoch       always always always always removals removals removals
reassignment_waits_for_added_only     - - - - on on off
unassigned_fetch                fails fails answered answered answered refused refused
stop_replica_without_epoch      on on on on - - -
controller_checks_replicas      - - - - on on on
`

// TestGenerationCells sets every cell of the matrix in its generation: a
// value must be what the generation has by itself, and a key without meaning
// must be refused.
func TestGenerationCells(t *testing.T) {
	for _, line := range strings.Split(strings.TrimSpace(published), "\n") {
		f := strings.Fields(line)
		for g, want := range f[1:] {
			name := Generations[g].Name
			if want == "-" {
				if _, _, err := Template.Build(map[string]string{"generation": name, f[0]: "on"}); err == nil {
					t.Errorf("%s takes %s, which has no meaning there", name, f[0])
				}
				continue
			}
			plain, err := Template.Constants(map[string]string{"generation": name})
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range plain {
				if c.Name == f[0] && c.Default != want {
					t.Errorf("%s has %s %s, want %s", name, c.Name, c.Default, want)
				}
			}
		}
	}
}

// TestScenarioColumns holds that no generation and no release varies what goes
// with the scenario: what history varies is the protocol's.
func TestScenarioColumns(t *testing.T) {
	for _, c := range catalog.Columns() {
		values := map[string]bool{}
		for _, v := range Variants.Names() {
			if cell, ok := Variants.Cell(v, c.Name); ok && cell != model.NotApplicable {
				values[cell] = true
			}
		}
		if c.Role == model.OfScenario && len(values) > 1 {
			t.Errorf("%s has the values %v in history, so it is the protocol's", c.Name, values)
		}
	}
}
