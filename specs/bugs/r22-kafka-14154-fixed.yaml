name: r22-kafka-14154-fixed
title: R22. A controller that is behind says so, and the leader asks the next one
about: >-
  The remedy: a request with larger epochs than the controller's own is answered with NOT_CONTROLLER, and the
  leader sends it again to the one that is. In the model a single controller decides. In a cluster:
  NOT_CONTROLLER and a retry in the leader's log.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      single_controller: on, equal_epoch_news: off}
check: [pending-change-under-way, committed-on-leader]
expect:
  pending-change-under-way: holds
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
