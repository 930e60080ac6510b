name: last-replica-standing-without-elr
title: "KIP-966: without eligible leader replicas, data loss occurs when the only ISR member loses its log"
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 3,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 9}
symmetry: off
limits: {states: 50000000}
refs: [KIP-966]
