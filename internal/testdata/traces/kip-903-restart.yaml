name: kip-903-restart
title: "A restarted broker joins the ISR through an earlier request"
refs: [KIP-903]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {InFlight: "<- InFlightUnlessStopped", MaxLagTimeouts: 1, MaxFences: 2, MaxPowerFailures: 1}
check: [CommittedNeverLost]
