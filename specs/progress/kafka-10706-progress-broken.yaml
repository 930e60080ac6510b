name: kafka-10706-progress-broken
title: "KAFKA-10706: an endless loop of diverging fetches blocks replication and writes"
about: >-
  Each Fetch response reports divergence in an epoch that has no records. The follower has nothing to truncate,
  and repeats the same fetch. It stays in the ISR without catching up, so the high watermark and the producers
  wait forever. What operators see: the follower logs "Truncating to ... has no effect" many times a second, and the
  fetcher's MaxLag grows.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, ignore_hw_on_divergence: on,
      track_acks: with-hw, always_truncate_epoch_cache: off}
fairness: all
check: [follower-catches-up, produce-answered, hw-advances, follower-hw-converges]
expect:
  follower-catches-up: {violated: 8}
  produce-answered: {violated: 8}
  hw-advances: {violated: 10}
  follower-hw-converges: {violated: 12}
limits: {states: 50000000}
refs: [R12, KAFKA-10706]
