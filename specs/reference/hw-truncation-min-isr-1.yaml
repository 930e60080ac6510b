# "lag_timeouts: 15" means unlimited. "idle_follower_stays_in_isr: on" keeps a follower in the ISR while it is at the
# leader's log end offset.
name: hw-truncation-min-isr-1
title: "KIP-101: data loss from truncation to a stale high watermark, with min.insync.replicas=1"
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 2,
      lag_timeouts: 15, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, idle_follower_stays_in_isr: on,
      restart_before_fence: on}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
symmetry: off
limits: {states: 50000000}
refs: [KIP-101, KAFKA-1211]
