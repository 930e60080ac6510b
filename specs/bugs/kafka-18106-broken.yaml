name: kafka-18106-broken
title: "KAFKA-18106: data loss when a broker loses its log and re-registers before it is fenced"
about: >-
  A broker crashes and loses its log. The broker's session expires, but the controller does not fence the broker immediately. Before it is fenced, the broker restarts and registers again. The controller records the new broker epoch and leaves the partition
  unchanged. The broker stays in the ISR despite its empty log, and can even remain leader. What operators see: a
  broker restarts abruptly before the controller fences it, and the ISR never shrinks.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 2, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 2, fetch_response_hw: after, hw_waits_for_caught_up: off, restart_before_fence: on,
      track_restarts: on, unclean_restart_leaves_isr: off}
check: [unclean-restart-excluded, committed-on-leader]
expect:
  unclean-restart-excluded: {violated: 3}
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [R25, KAFKA-18106, KAFKA-18635]
