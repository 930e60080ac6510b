name: kafka-7152-progress-broken
title: "KAFKA-7152: endless ISR flapping on an idle partition with a slow follower"
about: >-
  A follower of an idle partition fetches slowly. Each lag timeout removes it from the ISR, and its next fetch adds it
  back. Each cycle raises the partition epoch by two. To recognize the cycle, mc ignores this increase when it
  compares states. What operators see: IsrShrinksPerSec and IsrExpandsPerSec rise together on partitions without traffic.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 0, counter_normalization: renumbered, fetch_response_hw: after, hw_waits_for_caught_up: off,
      idle_follower_stays_in_isr: off}
fairness: all
check: [isr-settles]
expect:
  isr-settles: {violated: 4}
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
