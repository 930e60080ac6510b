name: kafka-2729-progress-idle-follower-broken
title: "KAFKA-2729: with a stale zkVersion, writes wait forever for a follower that stopped fetching"
about: >-
  The controller removes a follower from the ISR without notifying the leader. The follower renews its session but
  never fetches again. The leader waits for it, and cannot remove it because the cached zkVersion is stale. The spec's
  two properties hold if the follower is assumed to resume fetching. What operators see: the leader logs "Cached zkVersion
  ... skip updating ISR", and acks=all producers time out.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, leader_misses_isr_updates: on, track_acks:
      with-hw}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: {violated: 4}
  hw-advances: {violated: 4}
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
