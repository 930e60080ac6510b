name: min-isr
title: "A leader commits while the ISR is below min ISR"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {NextHw: "<- HwIgnoringMinIsr", MaxLagTimeouts: 1, MaxFences: 1}
check: [CommittedNeverLost]
