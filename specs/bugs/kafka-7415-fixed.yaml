name: kafka-7415-fixed
title: "KAFKA-7415: two replicas truncate safely if a new leader adds its epoch to the epoch cache immediately"
about: >-
  With the fix, a new leader immediately records in its epoch cache that its epoch starts at the current log end
  offset. The leader also removes any cache entries that conflict with the new entry. The leader can then answer every
  OffsetsForLeaderEpoch request. This spec uses two replicas. With three replicas, a separate bug in leader
  re-election can still make a follower truncate a committed record (see the spec kafka-7415-three-replicas-broken). What
  operators see: the leader-epoch-checkpoint file changes at every election, even on an idle partition.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R07, KAFKA-7415]
