name: tla-last-known-leader
title: "Electing the last known leader loses a committed record in the TLA+ module"
about: >-
  This spec allows a process crash and a power failure. The controller cannot tell a crash from a power failure, so
  both restarted brokers leave the eligible leader replicas (ELR). With the ISR and the ELR empty, the controller
  elects the last known leader, which has lost the record.
model: KafkaReplication.tla
set: {MaxCrashes: 1, MaxPowerFailures: 1, MaxFences: 3, MaxLagTimeouts: 0}
check: [CommittedNeverLost]
expect:
  CommittedNeverLost: {violated: 13}
