name: unclean-election-disabled-late-metadata
title: Data loss when the high watermark does not wait for a new ISR member (2 replicas, no unclean elections)
about: >-
  This spec repeats unclean-election-disabled and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 15,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      ignore_hw_on_divergence: on}
without: [Elect]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 10}
symmetry: off
limits: {states: 50000000}
