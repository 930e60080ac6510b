name: r27-kafka-19996-fixed-with-equal-epoch-news
title: Equal-epoch news. R27. With a high watermark that goes on, a newcomer at it is no further behind than somebody for whom it waits
about: The twin of r27-kafka-19996-fixed, as brokers do it.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, strict_min_isr_hw: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: {violated: 12}
limits: {states: 50000000}
refs: [KAFKA-13790]
