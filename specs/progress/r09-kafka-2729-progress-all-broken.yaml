name: r09-kafka-2729-progress-all-broken
title: R09. A leader that never hears of an ISR change never takes the follower back
about: >-
  The controller fences the follower and writes an ISR without it; the leader goes on believing that the
  follower is in. The follower returns, has everything and fetches for ever, and the leader sees no reason to
  add it. In a cluster: UnderReplicatedPartitions stays up although the follower's lag is 0, until the leader
  is restarted.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, isr_news_lost: on}
fairness: all
check: [joins-isr]
expect:
  joins-isr: {violated: 5}
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
