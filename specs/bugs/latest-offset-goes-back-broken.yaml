# "commit_by: true-leader" ignores offsets reported by a former leader, which KIP-207 cannot fix.
name: latest-offset-goes-back-broken
title: "KIP-207: without the fix, the latest offset goes backward after a leader change"
about: >-
  A follower's high watermark lags behind the leader's, so a follower that becomes leader can start with an outdated
  high watermark. The new leader reports this high watermark to clients as the latest offset, although the previous
  leader may have reported a higher one. What operators see: right after a leader change, consumer lag turns negative, or
  offset lookups (GetOffsetShell, seekToEnd) return a lower offset than before.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, reads: 3, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, commit_by: true-leader, offset_not_available: off}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: {violated: 9}
limits: {states: 50000000}
refs: [R38, KIP-207]
