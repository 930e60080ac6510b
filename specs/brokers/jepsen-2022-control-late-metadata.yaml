name: jepsen-2022-control-late-metadata
title: Consumers read different records at one offset when the high watermark does not wait for a new ISR member
about: >-
  This spec repeats jepsen-2022-control and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 1, records: 2, reads: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 2, planned_elections: 1, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [log-matching-below-hw, consumer-repeatable, committed-stable]
expect:
  log-matching-below-hw: {violated: 11}
  consumer-repeatable: {violated: 11}
  committed-stable: {violated: 11}
limits: {states: 50000000}
