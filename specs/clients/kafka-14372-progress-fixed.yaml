name: kafka-14372-progress-fixed
title: "KAFKA-14372: with the fix, a consumer that fetches from followers keeps making progress"
about: This spec runs the same scenario as kafka-14372-progress-broken with the fix from Kafka 3.3.2 and 3.4.0.
model: kafka
generation: "3.5"
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 0, session_recoveries: 0, planned_elections: 0, lag_timeouts: 1,
      max_leader_epoch: 0, fetch_response_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off, consumer: on, fetch_from_follower: on}
fairness: silent
check: [reader-advances]
expect:
  reader-advances: holds
limits: {states: 50000000}
refs: [KAFKA-14372, KIP-392]
