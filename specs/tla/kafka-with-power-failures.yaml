name: kafka-with-power-failures
title: "Fewer crashes and power failures than min ISR, in total, lose no committed record."
model: KafkaInductive.tla
set: {MaxRecords: Unlimited, MaxLagTimeouts: Unlimited, MaxFences: Unlimited, MaxUnfences: Unlimited,
      MaxCrashes: 0, MaxPowerFailures: <- FewerThanMinIsr}
check: [IndInv, CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
prove:
  inductive: [IndInv]
  max_int: 6  # applies only if the proof without bounds fails; the KIP-966 loss reaches partition epoch 4
  parameters:
    Replicas: {given: the brokers, any: any number of brokers}
    MinIsr: {given: min ISR, any: any min ISR}
  caveat: This theorem is about the module KafkaReplication, without the known bugs of Kafka releases.
