name: kafka-7415-broken
title: "KAFKA-7415: a follower truncates committed records when the new leader has written nothing"
about: >-
  A new leader does not add its epoch to the leader epoch cache until it appends a record. Until then, a follower's
  last epoch can be newer than every epoch in the leader's cache. When the follower asks where that epoch ends
  (OffsetsForLeaderEpoch), the leader cannot answer. The follower falls back to truncating to its own high watermark,
  which can delete committed records (see KAFKA-1211). What operators see: after back-to-back elections on an idle
  partition, a broker that supports leader epochs truncates to its high watermark.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 12}
  remote-prefix-matches: {violated: 12}
limits: {states: 50000000}
refs: [R07, KAFKA-7415]
