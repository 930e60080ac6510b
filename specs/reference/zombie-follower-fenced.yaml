name: zombie-follower-fenced
title: "KAFKA-6880: logs match when the leader rejects a zombie follower's fetches"
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, elections: 2,
      shrink_bumps_leader_epoch: off, cache_trunc_on_noop: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-6880, KIP-320]
