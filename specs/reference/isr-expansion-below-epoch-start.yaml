# "lag_timeouts: 15" means unlimited.
name: isr-expansion-below-epoch-start
title: "KAFKA-7128: with AlterPartition, data loss occurs if an ISR expansion adds a follower that lacks committed records"
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 15,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, elections: 2,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, expand_needs_leso: off, equal_epoch_news: off,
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
