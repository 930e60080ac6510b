name: kafka-1148-progress-fixed
title: "KAFKA-1148: with the fix, every Produce request gets a response after a leader change"
about: This spec runs the same scenario as kafka-1148-progress-broken with the fix from Kafka 0.10.0.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw}
fairness: all
check: [produce-answered]
expect:
  produce-answered: holds
limits: {states: 50000000}
refs: [KAFKA-1148]
