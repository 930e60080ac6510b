name: kip-966-last-replica
title: "The last ISR member loses power and is elected"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {ElrEnabled: "FALSE", MaxFences: 3, MaxPowerFailures: 1}
check: [CommittedNeverLost]
