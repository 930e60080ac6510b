name: r03-kafka-6361-fixed
title: "KAFKA-6361: logs of 2 replicas match when OffsetsForLeaderEpoch also returns the epoch"
about: >-
  With KIP-279, a leader that lacks the requested epoch falls back to the closest earlier epoch in its log. The response
  contains that epoch and its end offset. The follower finds the end offset of the returned epoch in its own log. The
  follower then truncates to its own end offset or the leader's, whichever is lower. The follower repeats the request
  until the leader returns an epoch that both logs contain. This spec uses two replicas. With three replicas, a
  different bug appears (see the spec r03-kafka-6361-three-broken). In a cluster: a follower truncates in several rounds
  after one leader change.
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
