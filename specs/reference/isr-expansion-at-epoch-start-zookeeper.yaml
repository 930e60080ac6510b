# "lag_timeouts: 15" means unlimited. "idle_follower_stays_in_isr: on" keeps a follower in the ISR while it is at the
# leader's log end offset.
name: isr-expansion-at-epoch-start-zookeeper
title: "KAFKA-7128: with ZooKeeper, ISR expansion is safe if the follower has every record from earlier epochs"
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on, idle_follower_stays_in_isr: on,
      truncate_every_epoch_bump: on, register_epoch_on_election: on, isr_join_needs_epoch_start: on}
without: [Fence, "Shrink b2 b1", "Shrink b2 b3", "Shrink b2 b1+b3",
          "Shrink b3 b1", "Shrink b3 b2", "Shrink b3 b1+b2"]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-7128]
