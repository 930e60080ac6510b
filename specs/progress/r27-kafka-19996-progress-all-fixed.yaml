name: r27-kafka-19996-progress-all-fixed
title: R27. With a high watermark that goes on nobody joins for ever who is behind
about: >-
  Without strict min ISR the high watermark of a lone leader is the end of its log, or where somebody is that
  it waits for: whoever reaches it is not behind. That rule loses more (R24), so that it is no remedy, only
  the difference. In a cluster: as before 3.7.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts:
      15, max_leader_epoch: 0, numbers: sliding, reply_hw: after, equal_epoch_news: off,
      strict_min_isr_hw: off}
fairness: all
check: [isr-stabilises]
expect:
  isr-stabilises: holds
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
