name: tla-safety
title: "Small clusters of the TLA+ module keep committed records through crashes, power failures and elections"
about: >-
  The theorem allows either any number of crashes, or fewer crashes and power failures than min ISR. Each row
  combines a few of these faults. Unless it says otherwise, a row has three brokers, min ISR 2, one record and the ELR.
model: KafkaReplication.tla
set: {Replicas: "{b1, b2, b3}", MinIsr: 2, MaxRecords: 1, ElrEnabled: "TRUE", PreferredElections: "TRUE", RestartWithinSession: "TRUE",
      MaxLagTimeouts: 0, MaxFences: 0, MaxUnfences: 0, MaxCrashes: 0, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
limits: {states: 2000000}  # for each search, so that an endless one cannot hide the counterexample of a later row
grid:
  # Logs conflict, and crashes empty both the ISR and the eligible leader replicas (ELR).
  - {Replicas: "{b1, b2}", MinIsr: [1, 2], MaxRecords: 2, MaxCrashes: 3}
  # The last ISR member loses power (KIP-966).
  - {Replicas: "{b1, b2}", MaxLagTimeouts: 1, MaxFences: 1, MaxUnfences: 1, MaxPowerFailures: 1}
  # A leader is elected again before it learns that it was deposed (KIP-320).
  - {MaxFences: 3}
  # Logs have records of three leader epochs (KIP-279).
  - {Replicas: "{b1, b2}", MinIsr: 1, MaxRecords: 3, MaxFences: 3}
  # A rule that counts replicas can be safe up to three brokers.
  - {Replicas: "{b1, b2, b3, b4}", MaxFences: 1}
  # The controller cannot tell a crash from a power failure.
  - {MinIsr: 3, MaxCrashes: 1, MaxPowerFailures: 1}
  # An ISR change races with an election.
  - {MinIsr: [1, 3], MaxLagTimeouts: 1, MaxFences: 1, MaxUnfences: 1}
  # All three brokers crash, so the last known leader is elected.
  - {MaxCrashes: 3}
  # Power fails as often as the theorem allows.
  - {MinIsr: 3, MaxLagTimeouts: 1, MaxPowerFailures: 2}
  # A broker loses power while the ISR and the ELR change (KIP-903).
  - {MaxLagTimeouts: 1, MaxFences: 1, MaxPowerFailures: 1}
  # An election chooses among three logs that conflict.
  - {MinIsr: 1, MaxRecords: 2, MaxCrashes: 3}
  # A majority of three brokers holds conflicting logs, which a quorum design must tell apart.
  - {MaxRecords: 2, MaxFences: 3}
  # A broker that has stopped cleanly stays in the ELR, and the other one loses power.
  - {Replicas: "{b1, b2}", CleanStops: "TRUE", MaxFences: 2, MaxPowerFailures: 1}
  # The remaining rows have no ELR. One power failure then loses a record, so they have none.
  # The last ISR member crashes, and the logs conflict.
  - {ElrEnabled: "FALSE", Replicas: "{b1, b2}", MinIsr: [1, 2], MaxRecords: 2, MaxFences: 1, MaxCrashes: 2}
  # A broker crashes while the ISR shrinks to one of three brokers.
  - {ElrEnabled: "FALSE", MaxLagTimeouts: 1, MaxFences: 1, MaxCrashes: 1}
  # All three brokers crash.
  - {ElrEnabled: "FALSE", MaxCrashes: 3}
# Each control turns on a known bug, which some row must detect. A module that does less, such as one that
# never commits, hides these bugs. If your change is meant to fix one of them, delete that control.
controls:
  without-kip-101: {set: {EpochTruncation: "FALSE"}, violates: LogsAgreeBelowHw}
  without-kip-966: {set: {ElrEnabled: "FALSE"}}
  stale-offsets: {set: {KeepsStaleOffsets: "TRUE"}, violates: CommittedNeverLost}
  forgotten-expansion: {set: {ForgetsExpansion: "TRUE"}}
