name: kafka-7128
title: "A follower joins the ISR before it reaches the leader's epoch"
refs: [KAFKA-7128]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {CanJoinIsr: "<- JoinsAtHw", MaxLagTimeouts: 1, MaxFences: 2}
check: [CommittedNeverLost]
