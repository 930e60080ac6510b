# The counterexample is as long as that of last-replica-standing-without-elr.
name: last-replica-standing-broken
title: "KIP-966: data loss when the only ISR member commits records and then loses power"
about: >-
  The followers leave the ISR, and the leader keeps committing records as the last replica standing. The leader then
  loses its unflushed records in a power failure. That broker restarts and is elected because it is the only ISR
  member. The followers then truncate their copies of the lost records. What operators see: UnderMinIsrPartitionCount is
  above zero, and the last ISR member has a power failure or a forced stop. Healthy brokers then log truncations.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15581]
