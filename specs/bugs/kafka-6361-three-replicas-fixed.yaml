name: kafka-6361-three-replicas-fixed
title: "KAFKA-6361: with three replicas, the fix works only if a re-elected leader forgets old follower offsets"
about: >-
  With KIP-279, followers find the offset where the logs diverge. This spec adds a proposed fix that no release has: a
  re-elected leader discards the follower offsets that it saw in its earlier epoch. What operators see: no sign of
  this in logs or metrics.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-pair,
      reelection_resets_follower_state: on}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
