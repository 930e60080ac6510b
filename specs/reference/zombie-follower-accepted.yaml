name: zombie-follower-accepted
title: "KAFKA-6880: log divergence when the leader accepts a zombie follower's fetches"
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on, idle_follower_stays_in_isr: on,
      truncate_every_epoch_bump: on, register_epoch_on_election: on, isr_join_needs_epoch_start: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 18}
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-6880, KIP-320]
