name: r36-kafka-7414-broken
title: R36. A follower whose log is longer than its leader's stops the broker
about: >-
  A guard against unclean elections: a follower that finds its leader's log shorter than its own ends the
  process. Legal fail-overs get there as well, and the broker does it again after every restart. Safety holds.
  In a cluster: "log truncation is not allowed" in the last lines of a broker that keeps stopping.
model: kafka
generation: hw-truncation
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, out_of_range: halt}
check: [nobody-halts]
expect:
  nobody-halts: {violated: 10}
limits: {states: 50000000}
refs: [R36, KAFKA-7414]
