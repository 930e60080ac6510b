name: kafka-6361-progress-fixed
title: "KAFKA-6361: every follower eventually matches the leader's log (KIP-279)"
about: >-
  With KIP-279, the OffsetsForLeaderEpoch response includes the epoch, so the follower truncates where the logs
  diverge. Every follower that keeps fetching eventually matches the leader. What operators see: followers truncate
  after each unclean leader election, and the replicas agree.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-pair}
without: [Shrink]
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
