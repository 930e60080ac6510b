name: last-replica-standing-fixed
title: "KIP-966: eligible leader replicas keep records safe when the last ISR member loses power"
about: >-
  With KIP-966, the leader commits no records while the ISR is smaller than min.insync.replicas. A replica that leaves such a small ISR therefore keeps having every committed record. The controller tracks such
  replicas as eligible leader replicas (ELR). After a broker's unclean shutdown, the controller removes that broker
  from both the ISR and the ELR. What operators see: kafka-topics --describe shows Elr and LastKnownElr. The partition
  waits for an eligible replica instead of electing the one that lost its log.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, power_failures: 1, session_expirations: 3, session_recoveries: 0,
      lag_timeouts: 0, max_leader_epoch: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off}
without: [Elect, ProposeShrink, Unfence]
check: [committed-on-leader]
expect:
  committed-on-leader: holds
limits: {states: 50000000}
refs: [R24, KIP-966, KAFKA-15581]
