name: r27-kafka-19996-fixed
title: R27. With a high watermark that goes on, a newcomer at it is no further behind than somebody for whom it waits
about: >-
  Without strict min ISR the high watermark stands only because of somebody who is that far behind: a member of
  the ISR, or a follower within the lag window. Who has reached it and joins makes nothing worse. That rule
  loses more (R24), so that it is no remedy, only the difference. In a cluster: as before 3.7.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, strict_min_isr_hw: off, equal_epoch_news: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: holds
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R27, KAFKA-19996]
