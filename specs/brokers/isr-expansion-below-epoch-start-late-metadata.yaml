name: isr-expansion-below-epoch-start-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member (a separate bug from KAFKA-7128)
about: >-
  This spec repeats isr-expansion-below-epoch-start and also models a bug of real brokers that the other spec leaves out.
  The leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's
  current ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the
  leader commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, isr_join_needs_epoch_start: off}
without: [Fence, "ProposeShrink b2 b1", "ProposeShrink b2 b3", "ProposeShrink b2 b1+b3",
          "ProposeShrink b3 b1", "ProposeShrink b3 b2", "ProposeShrink b3 b1+b2"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
symmetry: off
limits: {states: 50000000}
