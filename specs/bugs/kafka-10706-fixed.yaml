name: kafka-10706-fixed
title: "KAFKA-10706: the truncation loop ends when empty epochs are removed from the epoch cache"
about: >-
  With the fix, a follower truncates its epoch cache even when it has no records to remove. Each truncation then
  removes at least one epoch from the follower's cache, so the loop ends. What operators see: a follower logs at most
  a few truncations after a leader change.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_hw_on_divergence: on,
      always_truncate_epoch_cache: on}
check: [divergence-shrinks]
expect:
  divergence-shrinks: holds
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
