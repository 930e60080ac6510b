name: tla-kip-966-data-loss
title: "Electing the last ISR member after a power failure loses a committed record in the TLA+ module"
about: >-
  This spec checks the scenario of kip-966-data-loss on the module KafkaReplication. Without eligible leader
  replicas (ELR), a broker that has lost its log returns as the only ISR member.
model: KafkaReplication.tla
set: {ElrEnabled: "FALSE", MaxPowerFailures: 1, MaxFences: 3, MaxUnfences: 1, MaxLagTimeouts: 0}
check: [CommittedNeverLost, HwWithinRunningIsr]
expect:
  CommittedNeverLost: {violated: 11}
  HwWithinRunningIsr: {violated: 10}
