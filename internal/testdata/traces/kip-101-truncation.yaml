name: kip-101-truncation
title: "A new follower truncates to its high watermark"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {EpochTruncation: "FALSE"}
check: [CommittedNeverLost]
