# Open when this was written: the fixed form is the older rule, not a release.
name: r27-kafka-19996-progress-all-broken
title: R27. Under acks=1 load a slow follower joins at a frozen high watermark, falls out, and joins again, for ever
about: >-
  Below min ISR the high watermark stands, and a follower that has reached it joins although the log goes on;
  then its lag window ends and it is removed. Each turn writes a record and takes two partition epochs, so
  that it is a loop only where both are forgotten. The ISR changes for ever in both forms, since any follower
  may fall out at any time; what ceases with the older rule is that somebody joins who is behind. It is the
  same with records 3 and 4, and with three replicas. In a cluster: IsrExpandsPerSec and IsrShrinksPerSec in
  step on partitions with acks=1 traffic and a slow follower.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts:
      15, max_leader_epoch: 0, numbers: sliding, reply_hw: after, equal_epoch_news: off,
      strict_min_isr_hw: on}
fairness: all
check: [isr-stabilises]
expect:
  isr-stabilises: {violated: 15}
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
