# With two replicas the claim holds here: who has reached a lone leader's high watermark has everything. It
# takes a third that is slow.
name: r27-kafka-4313-control
title: R27. Beside a slow member of the ISR a newcomer joins that is as far behind, in every release
about: >-
  A newcomer is measured by the high watermark. Where that waits for a slow member of the ISR, a follower far
  behind the log joins as soon as it is where the slow one is, since 2016. It makes nothing worse than it was,
  and is not what strict min ISR brought. In a cluster: a follower counts as in sync with a large lag in records
  while another one is slow.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, strict_min_isr_hw: off}
check: [newcomer-caught-up]
expect:
  newcomer-caught-up: {violated: 6}
limits: {states: 50000000}
refs: [R27, KAFKA-4313]
