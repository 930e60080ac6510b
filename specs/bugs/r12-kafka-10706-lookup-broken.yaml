name: r12-kafka-10706-lookup-broken
title: R12. A lookup that cuts no record leaves the epoch that diverges, and is asked again for ever
about: >-
  Elections without writes leave entries for epochs without records at the end of a follower's cache. The
  leader reports a divergence in such an epoch; the cut is at the end of the log, so nothing was done at all,
  not even to the cache: the next question is the same. In a cluster: "Truncating to ... has no effect" for
  one partition many times a second, MaxLag of that fetcher grows.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 3, elections: 3, reply_hw: after, hw_waits_for_caught_up: off}
check: [divergence-shrinks]
expect:
  divergence-shrinks: {violated: 11}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
