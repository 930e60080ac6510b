name: outdated-expansion
title: "New metadata ends a leader's pending ISR expansion"
refs: [KIP-497]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 0, MaxLagTimeouts: 1, MaxFences: 1}
check: none
goal:
  ends-request: '\E l \in Replicas : ApplyMetadata(l) /\ IsLeader(l)'' /\ ~(maximalIsr[l] \subseteq isr[l] \cup isr''[l])'
