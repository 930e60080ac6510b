name: partition-epoch
title: "The controller accepts an ISR change from an outdated leader"
refs: [KIP-497]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {UpdatePartition: "<- UpdateWithoutEpoch", MaxLagTimeouts: 1, MaxFences: 2, MaxUnfences: 1}
check: [CommittedNeverLost]
