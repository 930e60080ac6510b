name: kip-279-divergence
title: "A follower keeps a record of an epoch that the leader lacks"
refs: [KIP-279]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {Diverges: "<- DivergesByOffset", KeptAfterDivergence: "<- KeptIgnoringOwnEpochs", MaxRecords: 2, MaxFences: 2, MaxUnfences: 1}
check: [LogsAgreeBelowHw]
