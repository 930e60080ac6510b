# "lag_timeouts: 15" means unlimited.
name: isr-expansion-at-epoch-start
title: "KAFKA-7128: with AlterPartition, ISR expansion is safe if the follower has every record from earlier epochs"
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, reapply_same_partition_epoch: off, drop_stale_fetches: on,
      alter_requests: one}
without: [Fence, "ProposeShrink b2 b1", "ProposeShrink b2 b3", "ProposeShrink b2 b1+b3",
          "ProposeShrink b3 b1", "ProposeShrink b3 b2", "ProposeShrink b3 b1+b2"]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
symmetry: off
limits: {states: 3000000}
refs: [KAFKA-7128]
