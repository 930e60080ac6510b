name: kafka-6361-progress-broken
title: "KAFKA-6361: log divergence is permanent, although the follower keeps fetching"
about: >-
  After truncation, the follower still has a record that the leader never had. Both logs have the same length,
  so every Fetch response is empty and the logs never converge. What operators see: two replicas have different
  segments, although lag and UnderReplicatedPartitions are 0.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-offset}
without: [Shrink]
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 13}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
