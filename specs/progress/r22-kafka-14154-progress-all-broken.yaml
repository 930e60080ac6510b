name: r22-kafka-14154-progress-all-broken
title: R22. A leader that was called fenced waits for ever for metadata that will not come
about: >-
  A deposed controller refuses the change and names a newer leader epoch, which the leader waits for. There is
  none. The follower fetches on, nothing else is to be done, and the change stays pending. In a cluster: that
  partition's ISR does not change any more until the leader is restarted.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, single_controller: off}
fairness: all
check: [pending-resolves, joins-isr]
expect:
  pending-resolves: {violated: 6}
  joins-isr: {violated: 8}
limits: {states: 50000000}
refs: [R22, KAFKA-14154]
