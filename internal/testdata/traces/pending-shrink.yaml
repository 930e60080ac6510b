name: pending-shrink
title: "A leader commits without a follower that is still in the ISR"
refs: [KIP-497]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {NextHw: "<- HwAssumingShrink", MaxLagTimeouts: 1, MaxFences: 1}
check: [CommittedNeverLost]
