name: truncate-replaced
title: "The new leader has another record after a common prefix"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 3, MaxFences: 1}
check: none
goal: {truncates: TruncatesReplaced}
