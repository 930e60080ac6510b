name: r08-kafka-7897-half
title: R08. Without the cache old records are safe from that cut, and open to the older one
about: >-
  What shipped for old formats was to leave the epoch cache alone, so that a follower cuts at its own high
  watermark. That takes back the deep cut and brings back R01: a committed record above a stale high watermark
  is cut, as early as here. In a cluster: as in r01-kafka-1211-broken.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      cache_without_batch_epochs: on, register_epoch_on_election: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: {violated: 8}
  remote-prefix-matches: {violated: 9}
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
