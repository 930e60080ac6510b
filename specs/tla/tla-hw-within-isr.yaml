name: tla-hw-within-isr
title: "Without a power failure, the high watermark stays within every ISR member's log in the TLA+ module"
about: >-
  The default configuration allows a power failure, which violates HwWithinIsr; see tla-power-failure-in-isr. This
  spec checks the invariant with a process crash instead.
model: KafkaReplication.tla
set: {MaxRecords: 1, MaxLagTimeouts: 1, MaxFences: 2, MaxCrashes: 1, MaxPowerFailures: 0}
check: [CommittedNeverLost, HwWithinIsr]
expect:
  CommittedNeverLost: holds
  HwWithinIsr: holds
