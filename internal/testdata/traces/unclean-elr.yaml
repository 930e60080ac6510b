name: unclean-elr
title: "A broker stays in the ELR after an unclean shutdown"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {WithIsr: "<- WithUncleanElr", MaxFences: 3, MaxPowerFailures: 1}
check: [CommittedNeverLost]
