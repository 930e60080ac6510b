name: new-leader-hw
title: "A new leader keeps its high watermark before any follower fetches"
refs: [KIP-101]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxFences: 1}
check: none
goal:
  keeps-hw: '\E l \in Replicas : ~IsLeader(l) /\ IsLeader(l)'' /\ hw[l] > 0 /\ Cardinality(isr''[l]) >= MinIsr'
