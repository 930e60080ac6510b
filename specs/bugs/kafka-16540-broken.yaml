name: kafka-16540-broken
title: "KAFKA-16540: data loss when leader and controller disagree on min.insync.replicas"
about: >-
  The leader uses min.insync.replicas=1 and commits a record alone. The controller uses min.insync.replicas=2, so it
  assumes that a lone leader cannot commit records. The controller therefore believes that a replica that just left
  the ISR still has every committed record, and lists it as an eligible leader replica (ELR). When the leader fails,
  the controller elects that replica, although the replica lacks the committed record. What operators see:
  min.insync.replicas is set in server.properties of some brokers, instead of as a topic or cluster-wide config.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, acks: "1", session_expirations: 3, session_recoveries: 2, lag_timeouts: 0,
      max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off, broker_min_insync_replicas: 1,
      reapply_same_partition_epoch: off}
check: [elr-complete, committed-on-leader]
expect:
  elr-complete: {violated: 5}
  committed-on-leader: {violated: 8}
limits: {states: 50000000}
refs: [R32, KAFKA-16540]
