name: r03-kafka-6361-progress-all-broken
title: R03. A follower that kept foreign records fetches on for ever, and never has its leader's log
about: >-
  The lookup has left a record in place that the leader never had. The follower is at the leader's end,
  fetches, gets nothing, and is in the ISR: both logs are as long as each other and not the same, and no step
  is left that would make them so. In a cluster: lag 0, UnderReplicatedPartitions 0, and two replicas whose
  segments differ.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 2, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-offset}
without: [Shrink]
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: {violated: 13}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
