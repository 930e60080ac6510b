# The rows of mc matrix: a scenario, and the property that is asked about it.
# The scenario is what its spec says of brokers, budgets and rules left out;
# the protocol is the column's, and leader epochs are not scarce. A row may give
#   states: another limit of states than the usual one;
#   set:    other bounds;
#   further: larger limits under some columns, where the cell or its fix has more states than that;
#   own:    what closes the failure that the row is about; otherwise that in which
#           the spec differs from the one of the same system that keeps its claim;
#   needs:  keys without which the property means nothing: where they do not
#           apply, the cell is n/a; and values (key=value) without which the
#           bounds leave out what the row asks about.
#   unreleased: why no release has the bug, although the scenario reproduces it.
# Cases whose switch no release ever had in the broken position are not here, but
# for R37's progress: its scenario stops in five releases by something else.
- {spec: kafka-1211-broken, property: committed-on-leader}
- {spec: kafka-1211-broken, property: acked-all-never-lost, set: {track_acks: with-hw}, own: {truncation: epoch-offset}}
- {spec: kafka-1211-broken, property: hw-within-maximal-isr}
- {spec: hw-truncation-min-isr-2, property: committed-on-leader, own: {truncation: epoch-offset}, further: {"3.6": 3000000}}
- {spec: kafka-6361-broken, property: remote-prefix-matches, states: 5000000}
- {spec: kafka-6880-broken, property: log-matching-below-hw}
- {spec: kafka-7128-broken, property: committed-on-leader}
- {spec: kafka-7164-broken, property: log-matching-below-hw}
- {spec: kafka-7415-broken, property: never-truncates-committed}
- {spec: kafka-2729-broken, property: stale-leader-has-news, own: {isr_update: alter-partition}}
- {spec: kafka-7152-broken, property: removes-only-laggards}
- {spec: kafka-10706-epoch-request-broken, property: divergence-shrinks}
- {spec: kafka-10432-broken, property: epoch-cache-matches-log, needs: [recovery_keeps_epoch_zero]}
- {spec: kafka-13141-broken, property: committed-on-leader}
- {spec: kafka-14704-broken, property: no-uncommitted-exposure}
- {spec: kafka-13091-broken, property: hw-raised-when-possible, set: {session_expirations: 0, session_recoveries: 0}}
- {spec: kafka-13173-broken, property: fenced-not-in-isr, needs: [fence_one_at_a_time]}
- {spec: kafka-13916-broken, property: fenced-not-in-isr, needs: [isr_join_needs_unfenced_broker]}
- {spec: kafka-14139-broken, property: committed-on-leader, set: {max_leader_epoch: 2}}
- {spec: kafka-15021-broken, property: hw-waits-only-for-eligible, needs: [hw_ignores_ineligible], own: {hw_ignores_ineligible: "on"}}
- {spec: kafka-15021-broken, property: epoch-bumped-only-when-needed, own: {shrink_bumps_leader_epoch: "off"}}
- {spec: last-replica-standing-broken, property: committed-on-leader, own: {elr: "on", unclean_restart_leaves_isr: "on"},
   further: {"0.10.2": 4000000, "3.1": 3000000, "3.2": 3000000, "3.6": 3000000, kip-497: 3000000}}
- {spec: last-replica-standing-broken, property: acked-all-never-lost, set: {track_acks: with-hw}, own: {elr: "on", unclean_restart_leaves_isr: "on"},
   further: {"0.10.2": 4000000, "3.1": 3000000, "3.2": 3000000, kip-497: 3000000}}
- {spec: kafka-18106-broken, property: committed-on-leader, further: {"3.5": 3000000}}
- {spec: kafka-19522-broken, property: fenced-not-in-isr, needs: [last_known_leader_must_be_alive]}
- {spec: kafka-19996-broken, property: newcomer-not-alone-behind}
- {spec: kafka-4313-control, property: newcomer-caught-up}
- {spec: kafka-16540-broken, property: committed-on-leader, states: 5000000, own: {broker_min_insync_replicas: "0"},
   unreleased: "Kafka does not accept a per-broker min.insync.replicas while eligible leader replicas are enabled."}
- {spec: jepsen-2013-broken, property: acked-all-never-lost, own: {unclean_elections: "0"}}
- {spec: unflushed-writes-broken, property: committed-on-leader}
- {spec: kafka-7414-broken, property: nobody-halts}
- {spec: kafka-7414-power-failure-broken, property: nobody-halts}
- {spec: latest-offset-goes-back-broken, property: latest-offset-monotone}
- {spec: kafka-9807-broken, property: consumer-repeatable}
- {spec: unclean-election-by-default-broken, property: committed-on-leader, own: {unclean_elections: "0"}}
- {spec: two-power-failures, property: committed-somewhere, own: {}}
- {spec: end-offset-without-epoch, property: remote-prefix-matches, own: {truncation: epoch-pair}, further: {"2.1": 17000000, kip-320: 9000000}}
- {spec: reelected-leader-stale-offsets, property: committed-on-leader}
- {spec: reelected-leader-stale-offsets, property: isr-recorded-sound}
- {spec: reelected-leader-controlled-shutdown, property: acked-all-never-lost}
- {spec: kafka-18991-search-broken, property: committed-on-leader, own: {drop_stale_fetches: "on"}}
# Where a shrink raises the leader epoch, the loss needs two followers outside the ISR.
- {spec: late-metadata-update, property: acked-all-never-lost, set: {lag_timeouts: 2}}
- {spec: min-isr-raised-search, property: acked-all-never-lost, needs: [elr=on], own: {fence_min_isr_change: "on"}}
- {spec: min-isr-raised-search, property: committed-on-leader, needs: [elr=on], own: {fence_min_isr_change: "on"}}
- {spec: kafka-13207-search-broken, property: committed-on-leader, needs: [fetcher_truncates_removed_partition]}
- {spec: kafka-9338-search-broken, property: log-matching-below-hw, needs: [fetch_session_omits_epoch]}
- {spec: kafka-8346-search-broken, property: fetcher-alive}
- {spec: kafka-5634-search-broken, property: log-start-within-hw}
- {spec: kafka-12996-search-broken, property: fetcher-alive, needs: [divergence_before_range]}
- {spec: kafka-3978-search-broken, property: hw-not-below-log-start, own: {hw_stays_above_start: "on"}}
- {spec: kafka-15241-search-broken, property: history-has-no-hole, needs: [remote_offset_ignores_epoch_end], own: {remote_offset_ignores_epoch_end: "off"}}
- {spec: kafka-16452-search-broken, property: hw-position-known, needs: [hw_position_must_be_local], own: {hw_position_must_be_local: "off"}}
- {spec: kafka-16146-search-broken, property: log-start-monotone, needs: [start_checkpoint_skips_aligned], own: {start_checkpoint_skips_aligned: "off"}}
- {spec: kafka-14010-search-broken, property: pending-change-under-way, needs: [alter_partition_on_error]}
- {spec: producer-retry-search-broken, property: no-duplicate-committed, own: {idempotence: "on"}}
- {spec: producer-retry-search-fixed, property: no-duplicate-committed, needs: [idempotence]}
- {spec: kafka-14372-search-broken, property: preferred-in-sync, needs: [read_replica_may_lag]}
- {spec: kafka-10101-search-broken, property: recovered-is-durable}
- {spec: kafka-10471-search-broken, property: recovered-is-durable}
- {spec: kafka-13773-search-broken, property: recovered-is-durable}
- {spec: kafka-10778-search-broken, property: acked-all-never-lost}
- {spec: kafka-16234-search-broken, property: committed-on-leader}
- {spec: kafka-21954-search-broken, property: committed-on-leader, needs: [lost_dir_keeps_clean_shutdown]}
- {spec: kafka-6082-search-broken, property: one-leader-per-epoch, needs: [deposed_controller_writes]}
- {spec: kafka-1382-search-broken, property: stale-leader-has-news, needs: [zk_retry_conflicts_with_own_write]}
- {spec: kafka-15109-search-broken, property: pending-change-under-way, needs: [zk_mode_brokers]}
# What starts in a given state.
- {spec: kubernetes-kafka-98-search-broken, property: nobody-halts}
- {spec: kafka-18723-search-broken, property: log-matching-below-hw, needs: [append_checks_leader_epoch]}
- {spec: kafka-15665-search-broken, property: reassignment-ends-in-sync}
- {spec: kafka-9539-search-broken, property: hw-within-controller-isr, own: {stop_replica_without_epoch: "off"}}
- {spec: kafka-5758-search-broken, property: fetcher-alive}
# What stops for ever, under the fairness of its spec. R27 has no leader epochs to
# spend, since logs slide within one only: it is not asked where a shrink takes one.
- {spec: kafka-6361-progress-broken, property: follower-catches-up, states: 500000}
- {spec: min-isr-outage-progress-broken, property: has-leader, states: 100000, own: {keep_last_known_leader: "on"}}
- {spec: kafka-7164-progress-broken, property: follower-catches-up, states: 800000}
- {spec: kafka-2729-progress-broken, property: joins-isr, states: 100000, own: {isr_update: alter-partition}}
- {spec: kafka-7152-progress-broken, property: isr-settles, states: 100000, set: {lag_timeouts: 15}}
- {spec: kafka-10706-epoch-request-progress-broken, property: follower-catches-up, states: 100000}
- {spec: kafka-13091-progress-idle-follower-broken, property: hw-advances, states: 100000}
- {spec: kafka-19996-progress-broken, property: isr-stabilises, states: 100000, set: {max_leader_epoch: 0, lag_timeouts: 15}, needs: [shrink_bumps_leader_epoch=off]}
- {spec: kafka-7414-power-failure-progress-broken, property: broker-recovers, states: 100000}
- {spec: kafka-14372-progress-broken, property: reader-advances, states: 100000, needs: [read_replica_may_lag]}
- {spec: kafka-14296-progress-slow-shutdown-broken, property: produce-answered, states: 100000}
- {spec: kafka-5758-progress-broken, property: follower-catches-up, states: 100000, own: {unassigned_fetch: answered}}
- {spec: kafka-8346-progress-broken, property: follower-catches-up, states: 100000}
- {spec: kafka-14010-progress-broken, property: pending-resolves, states: 100000}
- {spec: kafka-15353-progress-partial, property: pending-resolves, states: 100000}
- {spec: kafka-15510-progress-broken, property: follower-catches-up, states: 800000}
- {spec: kafka-15608-progress-broken, property: joins-isr, states: 100000, own: {log_dir_move_keeps_epoch: "on"}}
