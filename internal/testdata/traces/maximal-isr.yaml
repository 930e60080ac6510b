name: maximal-isr
title: "A leader commits without a follower that is joining the ISR"
refs: [KIP-497]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {NextHw: "<- HwIgnoringExpansion", MaxLagTimeouts: 1, MaxFences: 1}
check: [CommittedNeverLost]
