# The shortest length is that of V11.
name: r19-kafka-14139-broken
title: R19. A broker comes back with an empty disk while the proposal to admit it is under way
about: >-
  The leader proposes a follower on the strength of a fetch. Before the controller decides, the follower loses
  its disk and registers again; the proposal is accepted for a broker that has nothing, and that broker is
  elected next. In a cluster: a broker restarted with an empty log directory that is in an ISR seconds later,
  before it can have copied anything.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 3,
      lag_timeouts: 1, max_leader_epoch: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, diverge_skips_hw: on, equal_epoch_news: off}
without: [Elect, "LossyCrash b1"]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 12}
limits: {states: 50000000}
refs: [R19, KAFKA-14139, KIP-903]
