name: r18-kafka-13916-broken
title: R18. A fenced broker comes back into the ISR by a late fetch
about: >-
  The leader does not know that the controller has fenced the follower; a last fetch is enough to propose it
  for the ISR, and nobody refuses. If the leader fails now, a broker that is not there may be elected. In a
  cluster: "ISR updated" for a broker during its controlled shutdown, or after its session has expired.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, eligible_not_fenced: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 5}
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
