name: kafka-21954-search-fixed
title: "KAFKA-21954: with the proposed fix, a lost log directory causes no data loss"
about: This spec runs the same scenario as kafka-21954-search-broken with the proposed fix.
model: kafka
generation: "4.4"
set: {replicas: 2, min_insync_replicas: 2, records: 1, controlled_shutdowns: 2, disk_replacements: 1, session_expirations: 0,
      session_recoveries: 0, planned_elections: 0, lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after,
      lost_dir_keeps_clean_shutdown: off}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [KAFKA-21954]
