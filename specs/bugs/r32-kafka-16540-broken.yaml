name: r32-kafka-16540-broken
title: R32. Brokers and controller go by different min ISRs, and the ELR is not what it promises
about: >-
  The leader goes by min ISR 1 and commits alone; the controller goes by 2 and keeps a broker eligible that
  left before the commit. When the leader is gone, that broker is elected cleanly and lacks the record. In a
  cluster: min.insync.replicas set in server.properties of some brokers instead of as a topic or cluster-wide
  config.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, acks: "1", fences: 3, unfences: 2, lag_timeouts: 0,
      max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, broker_min_insync_replicas: 1,
      equal_epoch_news: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: {violated: 5}
  committed-on-leader: {violated: 8}
limits: {states: 50000000}
refs: [R32, KAFKA-16540]
