name: tla-safety-rules
title: "Committed records survive, within bounds that need most safety rules of the TLA+ module"
about: >-
  With two records, two logs can conflict. This check fails if the module loses its epoch cache, the divergence
  check, the maximal ISR, the min ISR rule, a condition for joining the ISR, KIP-903, the partition epoch check or a
  rule for restarted brokers. The spec tla-preferred-elections and the proofs cover the other rules.
model: KafkaReplication.tla
set: {MaxRecords: 2, MaxLagTimeouts: 1, MaxFences: 1, MaxPowerFailures: 1, RestartWithinSession: "TRUE"}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
