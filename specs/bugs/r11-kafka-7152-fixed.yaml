name: r11-kafka-7152-fixed
title: R11. A follower whose log ends where the leader's does stays in the ISR
about: >-
  The remedy: a follower that is known to be at the leader's end is in sync however long it is silent; only
  its session decides then. In a cluster: no shrinks without traffic, unless a broker is gone.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 2,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, idle_stuck_stays: on}
check: [removes-only-laggards]
expect:
  removes-only-laggards: holds
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
