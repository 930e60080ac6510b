name: kafka-1148-progress-broken
title: "KAFKA-1148: a Produce request never gets a response after a leader change"
about: >-
  This spec checks whether the bug can block progress forever. The spec kafka-1148-broken describes the bug and
  replays one example. Producers never time out in this spec.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 1, lag_timeouts: 0,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw, fail_produce_on_leader_change: off}
fairness: all
check: [produce-answered]
expect:
  produce-answered: {violated: 7}
limits: {states: 50000000}
refs: [KAFKA-1148]
