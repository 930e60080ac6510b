name: kafka-6361-three-replicas-broken
title: "KAFKA-6361: with the fix and 3 replicas, a re-elected leader can still trust an outdated follower offset"
about: >-
  A broker loses and regains leadership before it receives any metadata update. The broker still trusts the last
  offset that it saw from a follower, although that follower has since truncated its log. KIP-279 cannot help, because
  it only changes the OffsetsForLeaderEpoch response. What operators see: leadership leaves a broker and returns
  before the broker notices, and a follower truncates in between.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-pair,
      reelection_resets_follower_state: off}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 14}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
