# The shortest length is that of V13.
name: r24-last-replica-standing-broken
formerly: [r24-kip-966-broken]
title: R24. Before KIP-966 the last replica in the ISR commits alone and loses its log
about: >-
  The others leave the ISR one by one; the last one is leader and ISR in one person, and its high watermark is
  its own end. It loses what it had not flushed, comes back, is the only candidate, and makes the others cut
  the last copies. In a cluster: UnderMinIsrPartitionCount above zero, then a power failure or a forced stop
  of the last member, then truncations on brokers that were healthy all the time.
model: kafka
generation: kip-903
set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 1, fences: 3, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: {violated: 9}
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15581]
