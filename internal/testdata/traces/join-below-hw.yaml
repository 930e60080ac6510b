name: join-below-hw
title: "A follower joins the ISR without a committed record"
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {CanJoinIsr: "<- JoinsAtEpochStart", MaxLagTimeouts: 1, MaxFences: 1}
check: [CommittedNeverLost]
