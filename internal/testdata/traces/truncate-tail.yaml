name: truncate-tail
title: "A follower has more records of an epoch than the new leader"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 2, MaxFences: 1}
check: none
goal: {truncates: TruncatesTail}
