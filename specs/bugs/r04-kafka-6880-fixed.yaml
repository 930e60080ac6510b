name: r04-kafka-6880-fixed
title: R04. A fetch in an old epoch is refused
about: >-
  KIP-320: fetches and lookups carry the leader epoch that the follower knows, and the leader refuses any but
  its own. The zombie has to learn first, and then cuts its tail. In a cluster: FENCED_LEADER_EPOCH and
  UNKNOWN_LEADER_EPOCH in the fetcher's log after a leader change are this at work.
model: kafka
generation: kip-320
set: {replicas: 3, min_insync_replicas: 1, records: 2, fences: 0, unfences: 0, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off, cache_trunc_on_noop: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: holds
limits: {states: 50000000}
refs: [R04, KAFKA-6880, KIP-320]
