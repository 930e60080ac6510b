name: kafka-7414-broken
title: "KAFKA-7414: a broker halts when its log is longer than the leader's"
about: >-
  A broker shuts itself down if it finds, as a follower, that its log is longer than the leader's. This check is meant
  to prevent data loss after an unclean leader election. However, a follower's log can also be longer after a clean
  election, because the follower may hold uncommitted records. The broker then halts after every restart. No committed
  record is lost. What operators see: a broker keeps stopping, with "log truncation is not allowed" in its last log lines.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, out_of_range: halt}
check: [nobody-halts]
expect:
  nobody-halts: {violated: 10}
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
