name: r22-kafka-14154-progress-all-fixed
title: R22. A leader that asks the controller in charge gets an answer that ends the wait
about: >-
  The remedy: a controller that is behind says so, and the leader sends the change to the next one. In a
  cluster: one retry, and "ISR updated".
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, single_controller: on}
fairness: all
check: [pending-resolves, joins-isr]
expect:
  pending-resolves: holds
  joins-isr: holds
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
