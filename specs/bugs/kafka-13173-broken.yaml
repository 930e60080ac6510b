name: kafka-13173-broken
title: "KAFKA-13173: a fenced broker stays in the ISR when two sessions expire together"
about: >-
  The controller fences two brokers at once, and computes both ISR changes from the same old state. The first change
  removes one broker from the ISR. The second change overwrites the first: it removes only the other broker from the
  old ISR. The first broker thus returns to the ISR although it is fenced, and can even become leader. What operators
  see: after a rack or network failure, a partition's leader or ISR member is a broker that the controller has fenced.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 1, records: 0, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, fence_one_at_a_time: off}
check: [fenced-not-in-isr]
expect:
  fenced-not-in-isr: {violated: 2}
limits: {states: 50000000}
refs: [R17, KAFKA-13173]
