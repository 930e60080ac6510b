name: diverging-offset
title: "A leader ignores that the follower's last epoch is too long"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {Diverges: "<- DivergesByEpoch", MaxRecords: 2, MaxFences: 1}
check: [LogsAgreeBelowHw]
