name: kip-841-fenced-member
title: "The controller accepts an ISR with a fenced member"
refs: [KIP-841]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {Fenced: "<- FencedUnlessJoining", MaxRecords: 0, MaxLagTimeouts: 1, MaxFences: 1}
check: none
never:
  fenced-member: 'remaining.fences < MaxFences /\ controller.isr = Replicas'
