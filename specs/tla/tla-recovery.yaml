name: tla-recovery
title: "After the faults stop, a leader is elected and the logs converge in the TLA+ module"
about: >-
  Two brokers can write conflicting records, and both can leave the ISR. This check fails if the controller never
  elects an eligible leader replica (ELR), if a divergent follower does not truncate as in KIP-279, or if a follower
  cannot rejoin the ISR.
model: KafkaRecovery.tla
check: [PartitionRecovers]
expect:
  PartitionRecovers: holds
controls:
  without-kip-101: {set: {EpochTruncation: "FALSE"}, violates: PartitionRecovers}
