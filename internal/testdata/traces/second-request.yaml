name: second-request
title: "A leader sends a second ISR change while one is pending"
refs: [KIP-497]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {ProposeIsr: "<- ProposeWhilePending", MaxRecords: 0, MaxLagTimeouts: 2, MaxFences: 0}
check: none
never:
  replaces-request: '\E f, l \in Replicas : InFlight(l) /\ Fetch(f, l, FALSE) /\ maximalIsr'' # maximalIsr'
