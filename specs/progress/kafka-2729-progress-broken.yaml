name: kafka-2729-progress-broken
title: "KAFKA-2729: a follower never rejoins the ISR if the leader does not learn that the follower was removed"
about: >-
  The controller fences a follower and removes it from the ISR, but the leader is never notified. The follower returns
  and catches up. The leader never adds it, because the leader's copy of the ISR still contains it. What operators
  see: UnderReplicatedPartitions stays above zero with no follower lag, until the leader restarts.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, leader_misses_isr_updates: on}
fairness: all
check: [joins-isr]
expect:
  joins-isr: {violated: 5}
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
