# commit_by: true-leader keeps apart what a deposed leader still tells, which no answer of the new one
# can mend.
name: r38-latest-offset-goes-back-broken
formerly: [r38-kip-207-broken]
title: R38. Before KIP-207 the latest offset goes back after a leader change
about: >-
  A new leader knows the high watermark only as its last fetch brought it, and tells clients that as the
  latest offset: less than its predecessor told them. In a cluster: consumer lag that turns negative, or
  offset lookups (GetOffsetShell, seekToEnd) that go back right after a leader change.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, reads: 3, fences: 1, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, commit_by: true-leader, offset_not_available: off}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: {violated: 9}
limits: {states: 50000000}
refs: [R38, KIP-207]
