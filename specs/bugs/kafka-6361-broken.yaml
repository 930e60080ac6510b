# The counterexample is as long as that of end-offset-without-epoch, and needs only three leader epochs.
name: kafka-6361-broken
title: "KAFKA-6361: after two quick leader changes, a follower truncates too little and its log diverges"
about: >-
  A follower sends OffsetsForLeaderEpoch for an epoch that the leader never saw. The leader responds with the offset
  at which its own next epoch starts, and the follower truncates to that offset. However, the two logs can already
  differ at lower offsets. The follower keeps records that the leader never had, and resumes fetching. What operators see:
  after several unclean leader elections on Kafka 0.11 or 1.x, followers catch up without logging a truncation. The
  replicas' leader-epoch-checkpoint files differ.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 3, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 3, unclean_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      always_truncate_epoch_cache: on, truncation: epoch-offset}
without: [Shrink]
check: [remote-prefix-matches]
expect:
  remote-prefix-matches: {violated: 11}
limits: {states: 50000000}
refs: [R03, KAFKA-6361, KIP-279]
