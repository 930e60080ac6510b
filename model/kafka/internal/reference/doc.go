// Package reference checks the Kafka model against a reference implementation. Its tests
// contain a second, slow and simple implementation of docs/internals/protocol.md, and
// compare the successors of each state, action by action. The reference implementation
// imports the model only to translate states. It also defines the bookkeeping details
// that the specification omits.
//
// # Unused fields
//
// Some fields stay zero for a whole search, because the spec disables the feature that
// needs them. The file config_test.go gives the exact conditions.
//
// When a spec limits how often an action can occur, the state includes a counter for that
// action. The counter stays at zero if another limit makes counting unnecessary. For
// example, if the leader epoch cannot exceed 2, a limit of two elections needs no counter.
//
// # Constants by section
//
// These constants select the optional rules in each section of the specification:
//
//   - History variables: track_acks, reads, track_restarts
//   - Determine min ISR: min_insync_replicas, broker_min_insync_replicas, strict_min_isr_hw
//   - Advance the HW: strict_min_isr_hw, hw_waits_for_caught_up, track_acks,
//     shrink_isr_before_confirmation
//   - Add an epoch cache entry: register_epoch_on_election, epoch_cache
//   - Truncate: always_truncate_epoch_cache
//   - Check ISR eligibility: isr_join_needs_unfenced_broker, isr_join_checks_broker_epoch
//   - Track follower lag: caught_up_by_previous_fetch, reset_lag_timer_for_isr_only,
//     idle_follower_stays_in_isr
//   - Update the partition: elr, recovery, keep_last_known_elr, aggressive_asks_all, unclean_elections,
//     max_leader_epoch, next_leader
//   - Produce: track_acks, reads_beyond_end
//   - Fetch and FetchEarly: fence_fetch, truncation, ignore_diverging_fetch_offset,
//     skip_divergence_check, divergence_before_range, out_of_range, fetch_records, fetch_response_hw,
//     isr_join_needs_epoch_start, isr_update, two_step_isr_expansion
//   - FetchWaits: fetch_waits
//   - Respond: ignore_hw_on_divergence, last_fetched_epoch_kept, out_of_range
//   - Lookup: truncation, delayed_epoch_responses
//   - Learn and LearnOlder: leader_misses_isr_updates, zk_mode_brokers,
//     register_epoch_on_election, same_epoch_keeps_state, fence_min_isr_change,
//     truncate_every_epoch_bump, truncation
//   - Stale responses: drop_stale_fetches, drop_stale_epoch_responses,
//     fetcher_truncates_removed_partition
//   - Fetch sessions: fetch_session_omits_epoch
//   - Fetcher failures: partition_error_kills_fetcher, truncation_of_removed_kills_thread
//   - Shrink and ProposeShrink: zk_retry_conflicts_with_own_write, lost_isr_responses,
//     shrink_isr_before_confirmation
//   - LagTimeout: hw_waits_for_caught_up
//   - AlterPartition: alter_partition_checks_broker_epoch, controller_checks_leader_in_isr,
//     controller_checks_replicas, isr_join_needs_unfenced_broker,
//     isr_join_checks_broker_epoch, alter_requests
//   - AlterPartitionAnswer: update_hw_after_isr_change
//   - Request failures: lost_isr_responses, retry_empties_isr, controller_errors,
//     alter_partition_on_error, single_controller
//   - Controller: fence_one_at_a_time, fence_min_isr_change, controller_failovers,
//     deposed_controller_writes, keep_last_known_leader, same_min_isr
//   - Multi-step reassignment: reassignments, reassignment_requests, reassigned_by,
//     reassignment_cancellations, reassignment_raises_epoch
//   - Fetches from unassigned brokers: unassigned_fetch, fetcher_failures
//   - Crashes and restarts: checkpoints, cache_repaired_on_load, restart_before_fence,
//     unclean_restart_leaves_isr, clean_shutdown_detection, restart, session_recoveries
//   - Storage: flushes, checkpoints, early_checkpoints, checkpoint_drops_unhosted,
//     log_dir_moves, log_dir_move_keeps_epoch
//   - Torn writes and log recovery: torn_writes, recovery_point_at_end_after_recovery
//   - Disk failures: dir_failures, clean_shutdown_file_removed_late, failed_appends,
//     append_after_failed_append, broker_survives_dir_failure,
//     replica_recreated_in_other_dir, lost_dir_keeps_clean_shutdown
//   - Log start offset: deletes, retentions, log_start_replicated,
//     fetch_response_log_start, hw_stays_above_start, checkpoints
//   - Out-of-range recovery: out_of_range, fence_fetch
//   - Tiered storage: remote_storage, remote_segment_copies, retentions,
//     hw_position_must_be_local, start_checkpoint_skips_aligned
//   - Producers: retries, idempotence, fail_produce_on_leader_change
//   - Transactions: markers, track_acks
//   - Consumers: reads, consumer, fetch_from_follower, consumer_read_atomic, commit_by,
//     read_above_hw_is_error, auto_offset_reset
package reference
