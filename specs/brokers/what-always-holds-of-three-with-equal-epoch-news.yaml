name: what-always-holds-of-three-with-equal-epoch-news
title: Equal-epoch news. The same with three replicas, min ISR 2, and one power failure
about: The twin of what-always-holds-of-three, as brokers do it.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 1, fences: 2, unfences: 1, lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after}
check: [isr-within-maximal, elr-complete, committed-on-leader, committed-somewhere]
expect:
  isr-within-maximal: {violated: 7}
  elr-complete: {violated: 13}
  committed-on-leader: {violated: 13}
  committed-somewhere: {violated: 17}
limits: {states: 50000000}
refs: [KAFKA-13790]
