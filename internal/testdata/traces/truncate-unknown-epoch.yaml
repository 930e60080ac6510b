name: truncate-unknown-epoch
title: "The leader lacks the follower's last epoch"
refs: [KIP-279]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 2, MaxFences: 2}
check: none
goal: {truncates: TruncatesOwnEpoch}
