name: what-always-holds-with-equal-epoch-news
title: Equal-epoch news. What the sources say always holds, held against every state of a small cluster
about: The twin of what-always-holds, as brokers do it.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, kills: 1, fences: 2, unfences: 2, lag_timeouts: 2, max_leader_epoch: 2, reply_hw: after}
check: [isr-within-maximal]
expect:
  isr-within-maximal: {violated: 7}
limits: {states: 50000000}
refs: [KAFKA-13790]
