name: jepsen-2013-broken
title: "KIP-106: data loss from unclean leader election after a leader is isolated (Jepsen 2013)"
about: >-
  An isolated leader shrinks the ISR to itself and keeps acknowledging acks=all writes. When the leader fails, an
  unclean leader election picks a broker outside the ISR. Every record that the isolated leader acknowledged after
  shrinking the ISR is lost. What operators see: UnderReplicatedPartitions rises, and then UncleanLeaderElectionsPerSec is
  above zero.
model: kafka
generation: hw-truncation
set: {replicas: 3, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 1, fetch_response_hw: after, track_acks: with-hw, unclean_elections: 1}
check: [acked-all-never-lost, committed-on-leader]
expect:
  acked-all-never-lost: {violated: 5}
  committed-on-leader: {violated: 5}
limits: {states: 50000000}
refs: [R33, KIP-106]
