name: r37-kafka-14296-broken
title: R37. A broker that is shutting down goes on leading until its sockets close
about: >-
  The stopping broker stopped listening to metadata before it stopped serving: leadership has moved, and it
  does not know. What producers send it with acks=1 is lost when it comes back as follower, which is allowed;
  acks=all waits for nothing. In a cluster: produce requests that succeed on the old leader during a
  controlled shutdown, seconds after the controller moved leadership.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, acks: "1", track_acks: with-hw, clean_stops: 1,
      fences: 0, unfences: 0, lag_timeouts: 0, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, deaf_while_stopping: on}
check: [stale-leader-has-news, acked-one-lost, committed-on-leader]
expect:
  stale-leader-has-news: {violated: 2}
  acked-one-lost: {reachable: 4}
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R37, KAFKA-13858, KAFKA-14296]
