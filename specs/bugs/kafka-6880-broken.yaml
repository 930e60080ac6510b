# The counterexample is as long as that of zombie-follower-accepted.
name: kafka-6880-broken
title: "KAFKA-6880: log divergence when a zombie follower misses two leader changes"
about: >-
  A broker loses leadership, truncates its uncommitted records, and becomes leader again. A follower that missed both
  leader changes still has the records that the leader truncated. The follower's Fetch request carries no leader
  epoch, so the leader cannot tell that the follower is stale and accepts the request. The response carries the
  leader's high watermark, so the follower treats its divergent records as committed. What operators see: a broker is
  slow to apply metadata updates after a long GC pause or network outage, which can trigger this bug. Kafka releases
  before 2.1 log no error when the logs diverge.
model: kafka
generation: kip-279
set: {replicas: 3, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, always_truncate_epoch_cache: on,
      idle_follower_stays_in_isr: on, truncate_every_epoch_bump: on, register_epoch_on_election: on,
      isr_join_needs_epoch_start: on}
without: [Shrink]
check: [log-matching-below-hw]
expect:
  log-matching-below-hw: {violated: 18}
limits: {states: 50000000}
refs: [R04, KAFKA-6880, KIP-320]
