name: unflushed-writes-broken
title: "KIP-966: with min.insync.replicas=1, one power failure causes data loss despite eligible leader replicas"
about: >-
  With min.insync.replicas=1, the leader can commit records as the only ISR member. The leader then loses its
  unflushed records in a power failure, restarts and is elected again. The followers then truncate their logs to match
  the leader's shorter log. No Kafka release prevents this loss, because min.insync.replicas=1 lets a committed record
  exist on only one broker. What operators see: with min.insync.replicas=1, a leader's log end offset goes back after its
  machine loses power.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, fsync_each_write: off}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R34, KIP-966]
