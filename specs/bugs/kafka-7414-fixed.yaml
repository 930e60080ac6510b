name: kafka-7414-fixed
title: "KAFKA-7414: a follower with a longer log than the leader's truncates and keeps running"
about: >-
  With the fix, the follower truncates to the leader's log end offset and resumes fetching. What operators see: the
  follower logs an out-of-range offset and a truncation.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, out_of_range: truncate}
check: [nobody-halts]
expect:
  nobody-halts: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
