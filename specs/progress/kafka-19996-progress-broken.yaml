# No released fix is modeled. The -fixed spec uses the high watermark behavior from before 3.7.
name: kafka-19996-progress-broken
title: "KAFKA-19996: endless ISR flapping when acks=1 writes outpace a follower and the ISR is below min.insync.replicas"
about: >-
  The high watermark stops while the ISR is smaller than min.insync.replicas, but acks=1 writes keep extending the
  log. A slow follower joins at the frozen high watermark, is removed for lagging, and joins again. Each cycle adds
  one record and two partition epochs, which mc ignores when it compares states. The checked property allows the ISR
  to keep changing, but a lagging follower must not keep rejoining. The verdict is the same with 3 or 4 records, and
  with three replicas. What operators see: IsrExpandsPerSec and IsrShrinksPerSec rise together on partitions with acks=1
  traffic and a slow follower.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, acks: "1", session_expirations: 0, session_recoveries: 0, lag_timeouts:
      15, max_leader_epoch: 0, counter_normalization: sliding, fetch_response_hw: after, reapply_same_partition_epoch: off,
      strict_min_isr_hw: on}
fairness: all
check: [isr-stabilises]
expect:
  isr-stabilises: {violated: 15}
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
