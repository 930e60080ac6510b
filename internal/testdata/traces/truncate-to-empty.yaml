name: truncate-to-empty
title: "A follower has a record, and the new leader has none"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxFences: 1}
check: none
goal: {truncates: TruncatesToEmpty}
