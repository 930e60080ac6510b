name: kafka-19996-fixed-late-metadata
title: A follower falls behind while it joins the ISR, because the leader stops waiting for it
about: >-
  This spec repeats kafka-19996-fixed and also models a bug of real brokers that the other spec leaves out. The
  leader asks the controller to add a follower to the ISR. A late metadata update then repeats the leader's current
  ISR, and the leader wrongly clears its pending ISR change. The controller still adds the follower, but the leader
  commits records without waiting for that follower. See docs/findings.md.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 2, acks: "1", session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, fetch_response_hw: after, strict_min_isr_hw: off}
check: [newcomer-not-alone-behind]
expect:
  newcomer-not-alone-behind: {violated: 12}
limits: {states: 50000000}
