name: kafka-6361-fixed
title: "KAFKA-6361: with the fix, the logs of two replicas no longer diverge"
about: >-
  With KIP-279, a leader that lacks the requested epoch falls back to the closest earlier epoch in its log. The
  response contains that epoch and its end offset. The follower looks up where the same epoch ends in its own log, and
  truncates to the lower of the two end offsets. The follower repeats the request until the leader returns an epoch
  that both logs contain. This spec uses two replicas. With three replicas, a re-elected leader can still trust an
  outdated follower offset, which is a separate bug (see the spec kafka-6361-three-replicas-broken). What operators see: a
  follower truncates in several rounds after one leader change.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-pair}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
