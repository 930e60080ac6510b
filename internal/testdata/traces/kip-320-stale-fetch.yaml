name: kip-320-stale-fetch
title: "A leader accepts a fetch from another leader epoch"
refs: [KIP-320]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {CanFetch: "<- CanFetchInAnyEpoch", MaxLagTimeouts: 1, MaxFences: 3, MaxUnfences: 1}
check: [HwWithinIsr]
