name: r21-kafka-15021-progress-all-fixed
title: R21. Without the wait for a broker that may not join producers are answered as well
about: >-
  The remedy takes the delay away; that they are answered was so before. In a cluster: latency as usual in a
  rolling restart.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, clean_stops: 1, fences: 1, unfences: 1, lag_timeouts:
      1, max_leader_epoch: 2, reply_hw: after, eligible_not_fenced: on, equal_epoch_news: off, track_acks:
      with-hw, hw_ignores_ineligible: on, shrink_bumps_leader_epoch: off}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R21, KAFKA-15021]
