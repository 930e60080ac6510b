# "lag_timeouts: 15" means unlimited. "idle_stuck_stays: on" keeps a follower in the ISR while it is at the
# leader's log end offset.
name: isr-expansion-below-epoch-start-zookeeper
title: "KAFKA-7128: with ZooKeeper, data loss occurs if an ISR expansion adds a follower that lacks committed records"
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 15,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, elections: 2,
      shrink_bumps_leader_epoch: off, cache_trunc_on_noop: on, idle_stuck_stays: on,
      truncate_every_epoch_bump: on, register_epoch_on_election: on, expand_needs_leso: off}
without: [Fence, "Shrink b2 b1", "Shrink b2 b3", "Shrink b2 b1+b3",
          "Shrink b3 b1", "Shrink b3 b2", "Shrink b3 b1+b2"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-7128]
