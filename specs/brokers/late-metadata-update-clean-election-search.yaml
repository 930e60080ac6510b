name: late-metadata-update-clean-election-search
title: Data loss when the high watermark does not wait for a new ISR member, even without unclean elections
about: >-
  This spec repeats clean-election-search and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 1, max_leader_epoch: 2, unclean_elections: 0, reads: 2, fetch_response_hw: after}
check: [committed-on-leader, consumer-repeatable, committed-somewhere]
expect:
  committed-on-leader: {violated: 12}
  consumer-repeatable: {violated: 13}
  committed-somewhere: {violated: 15}
limits: {states: 50000000}
