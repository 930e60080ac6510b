name: r03-kafka-6361-fixed
title: R03. The answer names the epoch that it is about, and the follower goes back to the fork
about: >-
  KIP-279: the leader answers with its largest epoch that is not newer than the one asked for, and where that
  ends. The follower cuts to there or to where its own log leaves that epoch, and asks again until both agree.
  Nothing above the fork survives. That is so with two replicas. With three the claim breaks in 14 states by
  what chapter 2.7 tells, and no fork (r03-kafka-6361-three-broken). In a cluster: the truncations after one
  leader change come in several rounds.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-pair}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
