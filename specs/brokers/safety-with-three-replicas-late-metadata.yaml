name: safety-with-three-replicas-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member, even with min.insync.replicas=2
about: >-
  This spec repeats safety-with-three-replicas and also models a bug of real brokers that the other spec leaves out.
  The leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's
  current ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the
  leader commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after}
check: [isr-within-maximal, elr-complete, committed-on-leader, committed-somewhere]
expect:
  isr-within-maximal: {violated: 7}
  elr-complete: {violated: 13}
  committed-on-leader: {violated: 13}
  committed-somewhere: {violated: 17}
limits: {states: 50000000}
