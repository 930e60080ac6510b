name: truncate-earlier
title: "A follower must truncate before the offset that the leader names"
refs: [KIP-279]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 2, MaxFences: 2}
check: none
goal: {truncates: TruncatesEarlier}
