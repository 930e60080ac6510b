name: kafka-7415-three-replicas-fixed
title: "KAFKA-7415: with the fix, 3 replicas truncate safely if a re-elected leader discards cached follower offsets"
about: >-
  With the fix for KAFKA-7415, the leader can answer every OffsetsForLeaderEpoch request. This spec adds a proposed
  fix that no release has: a re-elected leader discards the follower offsets that it saw in its earlier epoch. What
  operators see: no sign of this in logs or metrics.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on,
      reelection_resets_follower_state: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R07, R08, KAFKA-7415, KAFKA-7897]
