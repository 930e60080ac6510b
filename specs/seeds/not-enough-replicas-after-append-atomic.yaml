name: not-enough-replicas-after-append-atomic
title: NOT_ENOUGH_REPLICAS_AFTER_APPEND is unreachable if the leader commits and responds atomically
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 1, track_acks: with-hw, fetch_response_hw: after}
check: [after-append-reachable]
expect:
  after-append-reachable: unreachable
limits: {states: 50000000}
refs: [A42]
