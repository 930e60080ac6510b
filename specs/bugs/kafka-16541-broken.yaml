name: kafka-16541-broken
title: "KAFKA-16541: after a power failure, the epoch cache has entries beyond the end of the log"
about: >-
  A broker writes its log and its leader epoch checkpoint file separately. After a power failure, the file can
  therefore list epochs whose records were lost. The broker loads these entries unchanged and uses them to answer
  OffsetsForLeaderEpoch requests. What operators see: leader-epoch-checkpoint has a start offset above the end of the
  recovered log.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off,
      cache_repaired_on_load: off}
check: [epoch-cache-matches-log]
expect:
  epoch-cache-matches-log: {violated: 7}
limits: {states: 50000000}
refs: [R31, KAFKA-16541, KAFKA-15046]
