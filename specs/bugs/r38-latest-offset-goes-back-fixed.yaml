# commit_by: true-leader keeps apart what a deposed leader still tells, which no answer of the new one
# can mend.
name: r38-latest-offset-goes-back-fixed
formerly: [r38-kip-207-fixed]
title: R38. A new leader tells no latest offset before its high watermark has caught up
about: >-
  KIP-207: until the high watermark has reached the start of its epoch, a leader answers OFFSET_NOT_AVAILABLE,
  and the client asks again. In a cluster (2.2): that error for moments after a leader change.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, reads: 3, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, commit_by: true-leader, offset_not_available: on}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: holds
limits: {states: 50000000}
refs: [R38, KIP-207]
