name: r09-kafka-2729-progress-silent-fixed
title: R09. A leader that hears of every ISR change waits for nobody who is out and mute
about: >-
  The follower may be silent for ever once it has left the ISR: the leader hears that it has, or proposes it,
  and the high watermark goes on without it. In a cluster: one ISR shrink, and producers are answered.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 1, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off, track_acks: with-hw}
fairness: silent
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
