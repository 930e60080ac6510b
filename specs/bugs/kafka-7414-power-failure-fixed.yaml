name: kafka-7414-power-failure-fixed
title: "KAFKA-7414: a follower truncates and keeps running after its leader's power failure"
about: >-
  Since 2.1, a follower with a longer log truncates instead of halting. All brokers keep running, but the record
  is lost, which min.insync.replicas=1 allows. What operators see: the broker that lost no data logs a truncation.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, process_crashes: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, out_of_range: truncate}
check: [nobody-halts]
expect:
  nobody-halts: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
