name: stale-elr
title: "The ELR outlives the ISR's return to min ISR"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {WithIsr: "<- WithOldElr", MaxLagTimeouts: 1, MaxFences: 2}
check: [CommittedNeverLost]
