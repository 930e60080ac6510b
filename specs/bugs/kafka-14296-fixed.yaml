name: kafka-14296-fixed
title: "KAFKA-14296: with the fix, a broker in controlled shutdown learns that it is no longer the leader"
about: >-
  With the fix, the broker keeps reading metadata until it no longer leads any partition. The broker therefore learns
  that leadership has moved, and responds to producers with NOT_LEADER_OR_FOLLOWER. What operators see: producers
  switch to the new leader within one metadata refresh.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, acks: "1", track_acks: with-hw, controlled_shutdowns: 1,
      session_expirations: 0, session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_metadata_during_shutdown: off}
check: [stale-leader-has-news, committed-on-leader]
expect:
  stale-leader-has-news: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
