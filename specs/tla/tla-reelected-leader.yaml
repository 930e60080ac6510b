name: tla-reelected-leader
title: "A re-elected leader forgets its followers' offsets in the TLA+ module"
about: >-
  A broker leads, follows and then leads again. This check fails if the broker keeps the fetch offsets that it
  recorded in its first term.
model: KafkaReplication.tla
set: {MaxRecords: 2, MaxLagTimeouts: 0, MaxFences: 2, MaxUnfences: 1, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinRunningIsr, LogsAgreeBelowHw]
expect:
  CommittedNeverLost: holds
  HwWithinRunningIsr: holds
  LogsAgreeBelowHw: holds
controls:
  without-kip-101: {set: {EpochTruncation: "FALSE"}, violates: LogsAgreeBelowHw}
