name: kafka-9338-search-fixed
title: Where sessions keep the epoch the log is not forked below the high watermark
about: The twin of kafka-9338-search-broken with what 2.5 has.
model: kafka
generation: "2.1"
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on,
      session_forgets_epoch: off}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [KAFKA-9338, KIP-227, KIP-320]
