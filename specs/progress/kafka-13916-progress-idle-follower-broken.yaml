name: kafka-13916-progress-idle-follower-broken
title: "KAFKA-13916: without the fix, a write hangs if a follower outside the ISR stops fetching"
about: >-
  The high watermark waits for a recently caught-up follower outside the ISR that has stopped fetching. When the
  follower's lag timeout expires, the leader does not recompute the high watermark until the next append.
  KIP-841 does not change this. What operators see: a Produce request times out on an idle partition, and the next
  append commits its record.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, track_acks: with-hw, isr_join_needs_unfenced_broker: off}
fairness: silent
check: [produce-answered]
expect:
  produce-answered: {violated: 7}
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
