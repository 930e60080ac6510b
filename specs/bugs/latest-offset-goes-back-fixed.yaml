# "commit_by: true-leader" ignores offsets reported by a former leader, which KIP-207 cannot fix.
name: latest-offset-goes-back-fixed
title: "KIP-207: the latest offset never goes backward, because a new leader delays reporting it"
about: >-
  With KIP-207, a new leader responds with OFFSET_NOT_AVAILABLE until its high watermark reaches its epoch start
  offset. The client retries. What operators see (2.2): clients briefly get OFFSET_NOT_AVAILABLE after a leader
  change.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, reads: 3, session_expirations: 1, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, commit_by: true-leader, offset_not_available: on}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: holds
limits: {states: 50000000}
refs: [R38, KIP-207]
