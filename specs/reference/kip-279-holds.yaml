# "lag_timeouts: 15" means unlimited. "idle_follower_stays_in_isr: on" keeps a follower in the ISR while it is at the
# leader's log end offset.
name: kip-279-holds
title: "KIP-279: committed records survive a restart when followers truncate to the last epoch shared with the leader"
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, session_expirations: 2, session_recoveries: 2,
      lag_timeouts: 15, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on, idle_follower_stays_in_isr: on,
      restart_before_fence: on, truncate_every_epoch_bump: on, register_epoch_on_election: on}
without: [Elect]
check: [committed-on-leader, hw-within-maximal-isr, hw-within-controller-isr]
expect:
  committed-on-leader: holds
  hw-within-maximal-isr: holds
  hw-within-controller-isr: holds
symmetry: off
limits: {states: 50000000}
refs: [KIP-279]
