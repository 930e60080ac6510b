name: kafka-15021-fixed
title: "KAFKA-15021: controlled shutdown causes no high watermark stall and no extra leader epoch"
about: >-
  With the fix, the high watermark no longer waits for a follower that is not allowed to rejoin the ISR, such as one
  that is shutting down. The fix also keeps the leader epoch unchanged when the ISR shrinks. What operators see (3.6):
  rolling restarts cause no timeouts, and the leader epoch rises only when leadership moves.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, hw_ignores_ineligible: on,
      shrink_bumps_leader_epoch: off, reapply_same_partition_epoch: off}
check: [hw-waits-only-for-eligible, epoch-bumped-only-when-needed, committed-on-leader]
expect:
  hw-waits-only-for-eligible: holds
  epoch-bumped-only-when-needed: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
