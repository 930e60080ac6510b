name: tla-kip-101-fixed
title: "Leader epoch truncation keeps committed records in the TLA+ module"
about: >-
  This spec checks the scenario of kip-101-fixed on the module KafkaReplication.
model: KafkaReplication.tla
set: {EpochTruncation: "TRUE", ElrEnabled: "FALSE", RestartLeavesIsr: "FALSE", MaxPowerFailures: 0,
      Replicas: "{b1, b2}", MaxCrashes: 1, RestartWithinSession: "TRUE", MaxFences: 2, MaxUnfences: 2, MaxLagTimeouts: 2}
check: [CommittedNeverLost, HwWithinIsr]
expect:
  CommittedNeverLost: holds
  HwWithinIsr: holds
