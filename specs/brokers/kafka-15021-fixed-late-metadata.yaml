name: kafka-15021-fixed-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member (the KAFKA-15021 fix does not help)
about: >-
  This spec repeats kafka-15021-fixed and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, controlled_shutdowns: 1, session_expirations: 1, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 2, fetch_response_hw: after, isr_join_needs_unfenced_broker: on, hw_ignores_ineligible: on,
      shrink_bumps_leader_epoch: off}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
