# The counterexamples are as long as those of diverging-fetch-counted, and need only one session expiry.
name: kafka-13141-broken
title: "KAFKA-13141: data loss when the leader mistakes a follower's divergent records for copies of its own"
about: >-
  The leader tells a follower with a divergent log to truncate. However, the leader also counts all records below that
  follower's fetch offset as replicated. The leader can then commit records that the follower does not have. If that
  follower is elected later, it can commit its own divergent records at the same offsets. What operators see (2.8.0
  only): the leader's high watermark advances at the moment a follower logs a truncation.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, ignore_diverging_fetch_offset: off}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 9}
  committed-stable: {violated: 9}
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
