name: tla-kip-101-data-loss
title: "High-watermark truncation loses a committed record in the TLA+ module"
about: >-
  This spec checks the scenario of kip-101-data-loss on the module KafkaReplication. A restarted follower
  truncates to its stale high watermark, stays in the ISR and is elected. As in Kafka 0.10, a broker can restart
  within its session and stay in the ISR.
model: KafkaReplication.tla
set: {EpochTruncation: "FALSE", ElrEnabled: "FALSE", RestartLeavesIsr: "FALSE", MaxPowerFailures: 0,
      Replicas: "{b1, b2}", MaxCrashes: 1, RestartWithinSession: "TRUE", MaxFences: 2, MaxUnfences: 2, MaxLagTimeouts: 2}
check: [CommittedNeverLost, HwWithinIsr]
expect:
  CommittedNeverLost: {violated: 9}
  HwWithinIsr: {violated: 7}
