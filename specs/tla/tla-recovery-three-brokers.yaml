name: tla-recovery-three-brokers
title: "Three brokers recover from a lag timeout and an expired session in the TLA+ module"
about: >-
  This spec checks the property of tla-recovery with three brokers and one record. The ISR can shrink to the leader,
  which the controller then replaces with an eligible leader replica (ELR).
model: KafkaRecovery.tla
set: {Replicas: "{b1, b2, b3}", MaxRecords: 1, MaxLagTimeouts: 1, MaxFences: 1, MaxUnfences: 1, MaxPowerFailures: 0}
check: [PartitionRecovers]
expect:
  PartitionRecovers: holds
