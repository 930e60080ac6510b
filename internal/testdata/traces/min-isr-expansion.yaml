name: min-isr-expansion
title: "A leader counts a joining follower toward min ISR"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {NextHw: "<- HwCountingExpansion", MaxLagTimeouts: 1, MaxFences: 1}
check: [CommittedNeverLost]
