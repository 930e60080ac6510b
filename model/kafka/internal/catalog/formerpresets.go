package catalog

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// uncorrected is the kafka_version that selects the presets of mc release f4025b4.
// Stored traces, runs and certificates name a preset without listing its values,
// so the tables in this file must not change.
const uncorrected = "mc-f4025b4"

const (
	former10 = "generation=0.11 unassigned_fetch=answered broker_survives_dir_failure=on load_error_stops_cleanly=on " +
		"append_after_failed_append=on retention_stops_at_hw=on fetch_response_log_start=after"
	former22 = "generation=2.1 offset_not_available=on"
	former23 = former22 + " partition_error_kills_fetcher=off"
	former25 = former23 + " fetch_session_omits_epoch=off"
	former30 = "generation=2.8 ignore_diverging_fetch_offset=on fetcher_truncates_removed_partition=off divergence_before_range=off"
	former33 = "isr_join_needs_unfenced_broker=on reset_lag_timer_for_isr_only=on alter_partition_on_error=again unassigned_fetch=refused " +
		"load_error_stops_cleanly=off"
	former38 = "generation=3.7 reassignment_waits_for_added_only=off replica_recreated_in_other_dir=off " +
		"hw_position_must_be_local=off start_checkpoint_skips_aligned=off"
	former40 = "strict_min_isr_hw=on unclean_restart_leaves_isr=on reassignment_waits_for_added_only=off broker_survives_dir_failure=on " +
		"remote_offset_ignores_epoch_end=off hw_position_must_be_local=off start_checkpoint_skips_aligned=off"
)

// formerPresets lists how each preset differed from its generation.
var formerPresets = map[string]string{
	"2.1": "fetch_session_omits_epoch=on",
	"2.8": "update_hw_after_isr_change=off ignore_diverging_fetch_offset=off shrink_bumps_leader_epoch=off reapply_same_partition_epoch=off " +
		"fetcher_truncates_removed_partition=on alter_partition_on_error=stuck reassigned_by=zookeeper reassignment_raises_epoch=always " +
		"stop_replica_without_epoch=off controller_checks_replicas=off checkpoint_drops_unhosted=on " +
		"broker_survives_dir_failure=on divergence_before_range=on",
	"3.3":     former33,
	"3.5":     former33 + " isr_join_checks_broker_epoch=on ignore_hw_on_divergence=on read_replica_may_lag=off",
	"3.7":     "strict_min_isr_hw=on broker_survives_dir_failure=on replica_recreated_in_other_dir=on remote_offset_ignores_epoch_end=off",
	"4.0":     former40,
	elrPreset: former40 + " elr=on recovery=last-leader last_known_leader_must_be_alive=off clean_shutdown_detection=on",
}

// formerAliases lists the constants that each other release stood for.
var formerAliases = map[string]string{
	"1.0":   former10,
	"1.1":   former10,
	"2.1.1": "generation=2.1 truncation_of_removed_kills_thread=on",
	"2.2":   former22,
	"2.3":   former23,
	"2.4":   former23,
	"2.5":   former25,
	"2.6":   former25 + " stop_replica_without_epoch=off",
	"2.7":   "generation=2.8 clean_shutdown_file_removed_late=on recovery_point_at_end_after_recovery=on append_after_failed_append=on",
	"2.8.1": former30,
	"3.0":   former30,
	"3.2":   "generation=3.1",
	"3.4":   "generation=3.3 read_replica_may_lag=off",
	"3.8":   former38,
	"3.9":   former38,
	"4.0.1": "generation=4.0 drop_stale_fetches=on",
	"4.2":   "generation=4.1",
	"4.4":   "generation=4.3",
}

// formerRelease resolves a release as f4025b4 did: by the longest known prefix,
// and otherwise as the newest release.
func formerRelease(name string) map[string]string {
	for {
		if _, ok := presetNamed(name); ok {
			return map[string]string{"generation": name}
		}
		if alias, ok := formerAliases[name]; ok {
			return assignments(alias)
		}
		dot := strings.LastIndex(name, ".")
		if dot < 0 {
			return assignments(formerAliases["4.4"])
		}
		name = name[:dot]
	}
}

const lostDirSwitch = "lost_dir_keeps_clean_shutdown"

// AddedSwitches implements profile.Profile.AddedSwitches. The releases with ELR have
// gained KAFKA-21954, which adds steps only to a search with disk replacements.
func AddedSwitches(stored map[string]string) map[string]string {
	_, isListed := stored[lostDirSwitch]
	replacesDisks := cmp.Or(stored["disk_replacements"], "0") != "0"
	release := releaseNamed(stored[versionKey])
	isReleaseWithELR := release != nil && stored["elr"] == "on"
	if isListed || !replacesDisks || !isReleaseWithELR {
		return nil
	}
	if _, isAffected := Named(lostDirSwitch).valueIn(release.number, KRaft); !isAffected {
		return nil
	}
	return map[string]string{lostDirSwitch: "off"}
}

// formerConstants implements model.Variants.Former for a known generation or release.
func formerConstants(set map[string]string) map[string]string {
	if version := set[versionKey]; version != uncorrected && (version != "" || set[controllerKey] != "") {
		return nil
	}
	name := generationIn(set)
	// In a generation, only the effect of this switch has changed.
	omitsEpoch := slices.Contains([]string{"off", "false", "no"}, strings.ToLower(set["last_fetched_epoch_kept"]))
	if generationRow(name) >= 0 && !omitsEpoch {
		return nil
	}
	former := formerRelease(name)
	preset := former["generation"]
	maps.Copy(former, set)
	former["generation"], former[versionKey] = preset, uncorrected
	return former
}
