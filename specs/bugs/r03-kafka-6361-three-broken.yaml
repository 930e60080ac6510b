name: r03-kafka-6361-three-broken
title: R03. With three replicas logs differ below what a leader believes, and no fork is behind it
about: >-
  The remedy of KIP-279 is in place. Leadership comes back to a broker that has learned of nothing in between
  (chapter 2.7), and it believes a follower that has cut its log meanwhile. The remedy is not at fault: it
  answers lookups, and here nobody asks. In a cluster: leadership leaves a broker and is back before the broker
  has noticed, and a follower truncates in between.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 3, unfences: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, reply_hw: after, hw_waits_for_caught_up: off,
      cache_trunc_on_noop: on, truncation: epoch-pair,
      reelection_resets_remotes: off}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 14}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
