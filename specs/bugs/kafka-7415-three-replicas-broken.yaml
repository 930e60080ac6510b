name: kafka-7415-three-replicas-broken
title: "KAFKA-7415: with the fix and 3 replicas, a committed record can still be truncated after a leader is re-elected"
about: >-
  A broker loses and regains leadership before it receives any metadata update. The broker still trusts the last
  offset that it saw from a follower, although that follower has since truncated its log. The leader commits a record
  that this follower lacks, and another ISR member then truncates the record. What operators see: leadership leaves a
  broker and returns before the broker notices, and a follower truncates in between.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      register_epoch_on_election: on,
      reelection_resets_follower_state: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 11}
  remote-prefix-matches: {violated: 12}
limits: {states: 50000000}
refs: [R07, R08, KAFKA-7415, KAFKA-7897]
