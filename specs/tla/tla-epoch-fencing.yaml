name: tla-epoch-fencing
title: "Fencing fetches by leader epoch keeps committed records in the TLA+ module"
about: >-
  A leader can be elected again from the eligible leader replicas (ELR) before it learns that it was deposed. This
  check fails if a leader accepts a fetch from another leader epoch, as it did before KIP-320.
model: KafkaReplication.tla
set: {MaxRecords: 1, MaxLagTimeouts: 1, MaxFences: 3, MaxUnfences: 1, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
expect:
  CommittedNeverLost: holds
  HwWithinRunningIsr: holds
  LogsAgreeBelowHw: holds
