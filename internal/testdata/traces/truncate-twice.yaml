name: truncate-twice
title: "A follower still diverges after its first truncation"
refs: [KIP-279]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 3, MaxFences: 3, MaxUnfences: 1}
check: none
goal: {truncates: TruncatesTooLittle}
