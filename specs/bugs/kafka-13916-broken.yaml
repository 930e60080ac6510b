name: kafka-13916-broken
title: "KAFKA-13916: a late fetch triggers an ISR expansion that adds a fenced broker"
about: >-
  The leader does not know that the controller has fenced a follower. A delayed fetch from that follower arrives, so the
  leader asks to add the follower back to the ISR. The controller accepts the request. If the leader then fails, an
  unavailable broker can be elected. What operators see: an "ISR updated" log line shows a broker joining during its
  controlled shutdown, or after its session has expired.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, isr_join_needs_unfenced_broker: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 5}
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
