name: zombie-follower-accepted
title: "KAFKA-6880: log divergence when the leader accepts a zombie follower's fetches"
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, elections: 2,
      shrink_bumps_leader_epoch: off, cache_trunc_on_noop: on, idle_stuck_stays: on,
      truncate_every_epoch_bump: on, register_epoch_on_election: on, expand_needs_leso: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 18}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-6880, KIP-320]
