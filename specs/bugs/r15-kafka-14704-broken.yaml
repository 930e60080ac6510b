# The shortest length is that of V9.
name: r15-kafka-14704-broken
title: R15. A follower takes the high watermark of a diverging answer before it cuts its log
about: >-
  The answer to a diverging fetch carries the leader's high watermark. The follower applied it first and cut
  its log afterwards; in between, its own uncommitted tail lies below its high watermark, for whoever reads
  from followers. In a cluster: consumers with client.rack (fetch from follower) that see a record which later
  does not exist.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      diverge_skips_hw: off, equal_epoch_news: off}
check: [no-uncommitted-exposure]
expect:
  no-uncommitted-exposure: {violated: 8}
limits: {states: 50000000}
refs: [R15, KAFKA-14704]
