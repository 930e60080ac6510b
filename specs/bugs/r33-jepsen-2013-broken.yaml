name: r33-jepsen-2013-broken
title: R33. An isolated leader shrinks the ISR to itself, acknowledges, and dies; somebody else is elected
about: >-
  The leader drops its unreachable followers from the ISR and goes on acknowledging to producers that asked
  for all in-sync replicas: that is itself. When it dies, a broker outside the ISR is elected because nobody
  else is there, and everything since then is gone. In a cluster: UncleanLeaderElectionsPerSec above zero;
  UnderReplicatedPartitions before it.
model: kafka
generation: hw-truncation
set: {replicas: 3, min_insync_replicas: 1, records: 1, kills: 1, fences: 1, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 1, reply_hw: after, track_acks: with-hw, unclean_elections: 1}
check: [acked-all-never-lost, committed-on-leader]
expect:
  acked-all-never-lost: {violated: 5}
  committed-on-leader: {violated: 5}
limits: {states: 50000000}
refs: [R33, KIP-106]
