name: kafka-18106-fixed
title: "KAFKA-18106: records survive if the controller treats a broker as out of sync after an unclean shutdown"
about: >-
  With the fix, the controller removes the restarted broker from the ISR as soon as the broker registers. The broker
  must catch up to rejoin. What operators see: each unclean restart causes an ISR shrink and an ISR expansion.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, restart_before_fence: on,
      track_restarts: on, unclean_restart_leaves_isr: on}
check: [unclean-restart-excluded, committed-on-leader]
expect:
  unclean-restart-excluded: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R25, KAFKA-18106, KAFKA-18635]
