name: kafka-9338-search-fixed
title: "KAFKA-9338: with the fix, fetch sessions cause no log divergence below the high watermark"
about: This spec runs the same scenario as kafka-9338-search-broken with the fix from Kafka 2.5.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on,
      fetch_session_omits_epoch: off}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [KAFKA-9338, KIP-227, KIP-320]
