# The counterexample is longer than that of unclean-election-enabled, which has two brokers. Here the third broker
# must leave the ISR first, and two sessions expire.
name: unclean-election-by-default-broken
title: "KIP-106: data loss from unclean leader election, despite min.insync.replicas=2"
about: >-
  Both in-sync brokers become unreachable. Unclean leader election, the default before 0.11, makes the out-of-sync
  third broker leader. When the other two brokers return, they truncate to match the new leader's log. The
  min.insync.replicas setting does not help, because the ISR was large enough when the records were acknowledged. What
  operators see: UncleanLeaderElectionsPerSec is above zero, and returning brokers truncate thousands of records.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 3, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on, unclean_elections: 1, reapply_same_partition_epoch: off, drop_stale_fetches: on}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 8}
limits: {states: 50000000}
refs: [R40, KIP-106]
