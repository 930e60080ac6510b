name: r25-kafka-18106-broken
title: R25. A broker that lost its log registers again before it was fenced, and keeps its place
about: >-
  The session has expired, but the controller has not come to fencing the broker when it is back already: the
  new incarnation is recorded, and the partition is not touched. A broker without its log keeps its seat in
  the ISR, or its leadership without a new epoch. In a cluster: an abrupt restart within the session timeout
  after which the ISR never shrank.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, restart_before_fence: on,
      track_restarts: on, rereg_removes_isr: off}
check: [unclean-restart-excluded, committed-on-leader]
expect:
  unclean-restart-excluded: {violated: 3}
  committed-on-leader: {violated: 10}
limits: {states: 50000000}
refs: [R25, KAFKA-18106, KAFKA-18635]
