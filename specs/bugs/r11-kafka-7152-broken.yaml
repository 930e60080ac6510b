name: r11-kafka-7152-broken
title: R11. A follower that has everything is removed because its fetches are slow
about: >-
  The time test did not look at the logs: on an idle partition a follower with slow fetches fell out of the
  ISR although it lacked nothing, and came back at its next fetch. In a cluster: IsrShrinksPerSec and
  IsrExpandsPerSec on partitions without traffic.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 2,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, idle_stuck_stays: off}
check: [removes-only-laggards]
expect:
  removes-only-laggards: {violated: 3}
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
