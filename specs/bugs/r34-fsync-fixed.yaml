name: r34-fsync-fixed
title: R34. A log that is flushed with every write survives the power failure
about: >-
  Flushing every append (log.flush.interval.messages=1) keeps what was acknowledged, at the price of a disk
  write each. Min ISR 2 with ELR is the other way (R24). It holds in every generation but the first, where R01
  needs no power failure, and before 2.7 only without R13. In a cluster: the flush rate equals the append
  rate.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1, records: 1, lossy_crashes: 1, fences: 3, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off, fsync_each_write: on}
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R34, KIP-966]
