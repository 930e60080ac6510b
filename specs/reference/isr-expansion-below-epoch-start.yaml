# "lag_timeouts: 15" means unlimited.
name: isr-expansion-below-epoch-start
title: "KAFKA-7128: with AlterPartition, data loss occurs if an ISR expansion adds a follower that lacks committed records"
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, isr_join_needs_epoch_start: off, reapply_same_partition_epoch: off,
      drop_stale_fetches: on,
      alter_requests: one}
without: [Fence, "ProposeShrink b2 b1", "ProposeShrink b2 b3", "ProposeShrink b2 b1+b3",
          "ProposeShrink b3 b1", "ProposeShrink b3 b2", "ProposeShrink b3 b1+b2"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 15}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-7128]
