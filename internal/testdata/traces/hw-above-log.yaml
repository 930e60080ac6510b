name: hw-above-log
title: "A truncation leaves the high watermark above the log end offset"
model: builtin:/tla/KafkaMistakes.tla
config: commits-first.cfg
set: {TruncateTo: "<- TruncateWithoutHw", MaxFences: 3, MaxCrashes: 1, MaxPowerFailures: 1}
check: none
never:
  keeps-hw: '\E f, l \in Replicas : Leo(f)'' < hw''[f] /\ FetchAndTruncate(f, l)'
