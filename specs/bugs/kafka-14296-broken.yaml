name: kafka-14296-broken
title: "KAFKA-14296: a broker in controlled shutdown keeps acting as leader and loses acks=1 writes"
about: >-
  A broker in controlled shutdown stops reading metadata before it stops serving clients, so it never learns that
  leadership has moved. The broker keeps accepting acks=1 writes. These records are lost when the broker restarts as a
  follower. Requests with acks=all cannot complete. What operators see: during a controlled shutdown, Produce requests
  succeed on the old leader seconds after the controller moved leadership.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, acks: "1", track_acks: with-hw, controlled_shutdowns: 1,
      session_expirations: 0, session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_metadata_during_shutdown: on}
check: [stale-leader-has-news, acked-one-lost, committed-on-leader]
expect:
  stale-leader-has-news: {violated: 2}
  acked-one-lost: {reachable: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
