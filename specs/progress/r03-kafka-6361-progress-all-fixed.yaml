name: r03-kafka-6361-progress-all-fixed
title: R03. With epoch and offset in the answer every follower gets its leader's log in the end
about: >-
  The remedy: the leader says which of its epochs the end belongs to, so that the follower finds the fork and
  cuts there. Whoever fetches has the leader's log again and again. In a cluster: a truncation after each
  unclean election, and replicas that agree.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 2, unfences: 2, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-pair}
without: [Shrink]
fairness: all
check: [follower-catches-up]
expect:
  follower-catches-up: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
