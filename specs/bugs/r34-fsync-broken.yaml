name: r34-fsync-broken
title: R34. With min ISR 1 one node's unflushed tail is everybody's loss
about: >-
  The leader is alone in the ISR and may be, with min ISR 1. It loses its unflushed tail, returns, leads, and
  the others cut their logs to its. No generation helps: nobody else had to have the record (try --set
  generation=kip-101, and any other). In a cluster: min.insync.replicas 1, a machine that lost power, and a
  leader whose end offset went back.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, fsync_each_write: off}
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R34, KIP-966]
