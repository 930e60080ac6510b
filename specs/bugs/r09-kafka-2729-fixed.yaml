name: r09-kafka-2729-fixed
title: R09. Metadata that cannot be lost reaches every leader
about: >-
  KIP-497 and the replicated metadata log: the controller alone changes the ISR, and every broker replays what
  it has decided. A leader that is behind will hear of it, and then asks again. In a cluster:
  FailedIsrUpdatesPerSec falls back to zero by itself.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off}
check: [stale-leader-has-news, committed-on-leader]
expect:
  stale-leader-has-news: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
