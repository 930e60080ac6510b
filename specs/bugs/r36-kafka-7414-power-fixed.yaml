name: r36-kafka-7414-power-fixed
title: R36. A follower whose log is longer than that of a leader that has lost its own cuts it
about: >-
  The remedy of 2.1: what a longer log means is decided by epochs and not by stopping. The record is lost, as
  with min ISR 1 it must be, and every broker runs. In a cluster: a truncation on the broker that lost nothing.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, out_of_range: truncate}
check: [nobody-halts]
expect:
  nobody-halts: holds
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
