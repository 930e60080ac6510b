name: r21-kafka-15021-broken
title: R21. The high watermark waits for a broker that may not join, and every shrink costs a leader epoch
about: >-
  A broker that is shutting down has left the ISR, but still counts as caught up: until it falls out of the
  lag window the high watermark waits for it, and produce requests time out. Besides, each shrink raised the
  leader epoch, so that all followers start anew. In a cluster: timeouts of acks=all during rolling restarts,
  and leader epochs that grow by one per restart without a new leader.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1,
      lag_timeouts: 1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, hw_ignores_ineligible: off,
      shrink_bumps_leader_epoch: on, equal_epoch_news: off}
check: [hw-waits-only-for-eligible, epoch-bumped-only-when-needed, committed-on-leader]
expect:
  hw-waits-only-for-eligible: {violated: 6}
  epoch-bumped-only-when-needed: {violated: 2}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
