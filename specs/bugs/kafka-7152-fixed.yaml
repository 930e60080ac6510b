name: kafka-7152-fixed
title: "KAFKA-7152: a follower at the leader's log end offset stays in the ISR"
about: >-
  With the fix, a follower at the leader's log end offset stays in the ISR, however rarely it fetches. Such a follower
  leaves the ISR only if its broker session expires. What operators see: the ISR of an idle partition shrinks only when a
  broker is down.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 2,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, idle_follower_stays_in_isr: on}
check: [removes-only-laggards]
expect:
  removes-only-laggards: holds
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
