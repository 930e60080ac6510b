# The theorems that mc prove checks for a built-in module. The last module defines the
# inductive invariant, and each case changes the constants of its configuration.
- modules: [KafkaReplication, KafkaInductive]
  inductive: [IndInv]
  # max_int applies unless a proof without bounds succeeds.
  max_int: 6  # The counterexample of tla-kip-966-data-loss reaches partition epoch 4.
  statement:
    parameters:
      - {constant: Replicas, given: the brokers, any: any number of brokers}
      - {constant: MinIsr, given: min ISR, any: any min ISR}
    caveat: This theorem is about the module KafkaReplication, without the known bugs of Kafka releases.
  cases:
    - name: kafka-without-power-failures
      title: If power never fails, no number of crashes loses a committed record.
      check: [IndInv, CommittedNeverLost, HwWithinIsr, LogsAgreeBelowHw]
      set: {MaxRecords: Unlimited, MaxLagTimeouts: Unlimited, MaxFences: Unlimited, MaxUnfences: Unlimited,
            MaxCrashes: Unlimited, MaxPowerFailures: "0"}
    - name: kafka-with-power-failures
      title: Fewer crashes and power failures than min ISR, in total, lose no committed record.
      check: [IndInv, CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
      set: {MaxRecords: Unlimited, MaxLagTimeouts: Unlimited, MaxFences: Unlimited, MaxUnfences: Unlimited,
            MaxCrashes: "0", MaxPowerFailures: <- FewerThanMinIsr}
