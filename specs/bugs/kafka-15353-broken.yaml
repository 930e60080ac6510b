name: kafka-15353-broken
title: "KAFKA-15353: a retried AlterPartition request has an empty ISR, which the controller stores"
about: >-
  When the leader rebuilds an AlterPartition request to retry it, a bug empties the ISR list in the request. The
  controller stores the empty ISR, because it does not check that the ISR contains the leader. The partition then has
  a leader and no ISR. What operators see: the leader logs "ISR updated to" with an empty list. The leader rejects
  acks=all writes because the ISR is too small, although all brokers are up.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, lost_isr_responses: 1, session_expirations: 1, session_recoveries: 1,
      lag_timeouts: 1, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, retry_empties_isr: on,
      controller_checks_leader_in_isr: off}
check: [leader-in-isr, isr-non-empty]
expect:
  leader-in-isr: {violated: 5}
  isr-non-empty: {violated: 5}
limits: {states: 50000000}
refs: [R29, KAFKA-15353]
