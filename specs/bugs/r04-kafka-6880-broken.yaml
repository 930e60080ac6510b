# The shortest length is that of V19.
name: r04-kafka-6880-broken
title: R04. A follower that missed two leader changes goes on fetching in the old epoch
about: >-
  A leader loses leadership, cuts its uncommitted tail, and leads again. A follower that heard of none of it
  has the old tail and asks for the next offset; nothing in its fetch tells which epoch it believes in, so it
  is served, counted, and takes over a high watermark above records that are not the leader's. In a cluster: a
  broker with a long pause (GC, network) whose metadata lags; no log line before 2.1.
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on,
      idle_stuck_stays: on, truncate_every_epoch_bump: on, register_epoch_on_election: on,
      expand_needs_leso: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 18}
limits: {states: 50000000}
refs: [R04, KAFKA-6880, KIP-320]
