name: safety-with-two-replicas-late-metadata
title: The controller adds a follower to the ISR after the leader has stopped waiting for that follower
about: >-
  This spec repeats safety-with-two-replicas and also models a bug of real brokers that the other spec leaves out. The leader
  asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current ISR, and
  the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader commits
  records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 2, max_leader_epoch: 2, fetch_response_hw: after}
check: [isr-within-maximal]
expect:
  isr-within-maximal: {violated: 7}
limits: {states: 50000000}
