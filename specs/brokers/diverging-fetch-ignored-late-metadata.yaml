name: diverging-fetch-ignored-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member (the KAFKA-13141 fix does not help)
about: >-
  This spec repeats diverging-fetch-ignored and also models a bug of real brokers that the other spec leaves out.
  The leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's
  current ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the
  leader commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 2, session_recoveries: 2, lag_timeouts: 15,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 3,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, drop_stale_fetches: on}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: {violated: 10}
  committed-stable: {violated: 11}
symmetry: off
limits: {states: 50000000}
