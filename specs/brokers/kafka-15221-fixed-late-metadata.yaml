name: kafka-15221-fixed-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member (the KAFKA-15221 fix does not help)
about: >-
  This spec repeats kafka-15221-fixed and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_restarts: on,
      two_step_isr_expansion: off}
without: ["LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
