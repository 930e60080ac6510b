name: elr-with-strict-min-isr-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member, even with eligible leader replicas
about: >-
  This spec repeats elr-with-strict-min-isr and also models a bug of real brokers that the other spec leaves out.
  The leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's
  current ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the
  leader commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 3, session_recoveries: 3, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 17}
symmetry: off
limits: {states: 50000000}
