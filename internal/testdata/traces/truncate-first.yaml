name: truncate-first
title: "The new leader has another record at offset 0"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 2, MaxFences: 1}
check: none
goal: {truncates: TruncatesFirst}
