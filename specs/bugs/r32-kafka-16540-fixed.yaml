name: r32-kafka-16540-fixed
title: R32. Everybody goes by the same min ISR
about: >-
  The remedy: with ELR min ISR is a cluster-wide or topic config in the metadata, the same for all, and a
  change of it empties the ELR. In a cluster: kafka-configs --describe --all shows one source.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, acks: "1", fences: 3, unfences: 2, lag_timeouts: 0,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, equal_epoch_news: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R32, KAFKA-16540]
