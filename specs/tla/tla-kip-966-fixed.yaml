name: tla-kip-966-fixed
title: "With eligible leader replicas, committed records survive one power failure in the TLA+ module"
about: >-
  This spec checks the scenario of kip-966-fixed on the module KafkaReplication. One fenced broker can return, so
  the controller can elect it from the eligible leader replicas (ELR). The spec checks the high watermark
  only against running ISR members. The spec tla-power-failure-in-isr shows why. One more crash loses a record; see
  tla-last-known-leader.
model: KafkaReplication.tla
set: {ElrEnabled: "TRUE", MaxPowerFailures: 1, MaxFences: 3, MaxUnfences: 1, MaxLagTimeouts: 0}
check: [CommittedNeverLost, HwWithinRunningIsr]
expect:
  CommittedNeverLost: holds
  HwWithinRunningIsr: holds
controls:
  without-elr: {set: {ElrEnabled: "FALSE"}, violates: [CommittedNeverLost, HwWithinRunningIsr]}
