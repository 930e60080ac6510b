name: tla-preferred-elections
title: "Committed records survive preferred elections in the TLA+ module"
about: >-
  Leadership moves three times. This check fails if a re-elected leader keeps its followers' offsets, as in
  tla-stale-offsets, or if a leader accepts a fetch from another leader epoch.
model: KafkaReplication.tla
set: {PreferredElections: "TRUE", MaxFences: 3, MaxLagTimeouts: 0, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
controls:
  stale-offsets: {set: {KeepsStaleOffsets: "TRUE"}, violates: CommittedNeverLost}
