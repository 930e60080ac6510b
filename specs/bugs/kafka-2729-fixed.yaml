name: kafka-2729-fixed
title: "KAFKA-2729: a leader with stale partition state always gets a metadata update (KIP-497)"
about: >-
  With KIP-497, only the controller changes the ISR. A leader with stale metadata receives the current partition state
  from the controller, and then requests the ISR change again. What operators see: FailedIsrUpdatesPerSec returns to
  zero without intervention.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [stale-leader-has-news, committed-on-leader]
expect:
  stale-leader-has-news: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
