name: zombie-follower-fenced
title: "KAFKA-6880: logs match when the leader rejects a zombie follower's fetches"
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, planned_elections: 2,
      shrink_bumps_leader_epoch: off, always_truncate_epoch_cache: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
symmetry: off
limits: {states: 50000000}
refs: [KAFKA-6880, KIP-320]
