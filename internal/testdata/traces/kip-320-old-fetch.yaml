name: kip-320-old-fetch
title: "A leader counts a fetch from an earlier leader epoch"
refs: [KIP-320]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {CanFetch: "<- CanFetchInAnyEpoch", MaxFences: 3, MaxUnfences: 1}
check: none
never:
  counts-old-fetch: '\E f, l \in Replicas : metadata[f].leaderEpoch < metadata[l].leaderEpoch /\ Fetch(f, l, FALSE) /\ <<hw, maximalIsr>>'' # <<hw, maximalIsr>>'
