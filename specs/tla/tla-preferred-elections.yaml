name: tla-preferred-elections
title: "Committed records survive preferred elections in the TLA+ module"
about: >-
  This spec repeats tla-stale-offsets with the proposed fix: a leader forgets its followers' offsets in every new epoch.
model: KafkaReplication.tla
set: {PreferredElections: "TRUE", MaxFences: 3, MaxLagTimeouts: 0, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
expect:
  CommittedNeverLost: holds
  HwWithinRunningIsr: holds
  LogsAgreeBelowHw: holds
controls:
  stale-offsets: {set: {KeepsStaleOffsets: "TRUE"}, violates: CommittedNeverLost}
