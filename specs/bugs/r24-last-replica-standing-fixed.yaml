name: r24-last-replica-standing-fixed
formerly: [r24-kip-966-fixed]
title: R24. Who left the ISR below min ISR stays eligible, and who may have lost records does not
about: >-
  KIP-966: below min ISR the high watermark stands, so that whoever leaves then is complete and stays eligible
  (ELR); who registers again after an unclean stop is neither in the ISR nor in the ELR. In a cluster:
  kafka-topics --describe shows Elr and LastKnownElr; a partition waits for an eligible replica instead of
  electing the one that lost its log.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, lossy_crashes: 1, fences: 3, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15581]
