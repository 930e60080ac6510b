name: r11-kafka-7152-progress-all-broken
title: R11. A follower that has everything leaves the ISR and joins it again, for ever
about: >-
  Nothing is written and nobody fails; the follower fetches, but slowly. Each lag window that ends without a
  fetch takes it out of the ISR, and the fetch that comes next takes it back. Every turn raises the partition
  epoch by two, so that no state would be met twice if states were not told apart up to these numbers. In a
  cluster: IsrShrinksPerSec and IsrExpandsPerSec in step on partitions without traffic, for as long as fetches
  are slow.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 15,
      max_leader_epoch: 0, numbers: renumbered, reply_hw: after, hw_waits_for_caught_up: off,
      idle_stuck_stays: off}
fairness: all
check: [isr-settles]
expect:
  isr-settles: {violated: 4}
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
