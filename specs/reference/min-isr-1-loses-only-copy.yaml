# "lag_timeouts: 15" means unlimited.
name: min-isr-1-loses-only-copy
title: KIP-903 does not prevent data loss when min.insync.replicas=1 and the only copy of a record is lost
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 15, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 8}
symmetry: off
limits: {states: 50000000}
refs: [KIP-903]
