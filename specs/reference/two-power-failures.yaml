name: two-power-failures
title: "KIP-966: with min.insync.replicas=2, two power failures can destroy both copies of a record and cause data loss"
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 2, session_expirations: 4, session_recoveries: 4,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-somewhere]
expect:
  committed-somewhere: {violated: 9}
symmetry: off
limits: {states: 50000000}
refs: [KIP-966]
