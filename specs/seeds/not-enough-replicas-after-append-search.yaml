name: not-enough-replicas-after-append-search
title: NOT_ENOUGH_REPLICAS_AFTER_APPEND is reachable if the leader commits first and responds later
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 1, session_expirations: 1, session_recoveries: 0, lag_timeouts: 1, max_leader_epoch: 1, track_acks: separate, fetch_response_hw: after}
check: [after-append-reachable]
expect:
  after-append-reachable: {reachable: 8}
limits: {states: 50000000}
refs: [A42]
