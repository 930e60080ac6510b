name: stale-offsets
title: "A re-elected leader trusts fetch offsets from an earlier epoch"
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {BecomeLeader: "<- BecomeLeaderWithOldOffsets", BecomeFollower: "<- BecomeFollowerWithOldOffsets", MaxRecords: 2, MaxFences: 2, MaxUnfences: 1}
check: [HwWithinIsr]
