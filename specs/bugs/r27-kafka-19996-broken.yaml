# Open when this was written: the fixed form is the older rule, not a release.
name: r27-kafka-19996-broken
title: R27. Below min ISR the high watermark stands, so that a follower far behind joins, falls out, and joins again
about: >-
  With strict min ISR the high watermark does not move while the ISR is too small, but a newcomer is still
  measured by it: a follower that has reached the frozen high watermark joins however far it is behind the
  log, then falls out of the lag window, and so on. That a newcomer is far behind beside a slow member of the
  ISR is older and no fault of this rule (r27-kafka-4313-control); here nobody else is that far behind. Safety
  holds; min ISR is met for moments. In a cluster: IsrExpandsPerSec and IsrShrinksPerSec in step on partitions
  with acks=1 traffic and a slow follower.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, strict_min_isr_hw: on, equal_epoch_news: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: {violated: 6}
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
