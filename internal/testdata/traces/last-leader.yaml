name: last-leader
title: "The last leader returns to a partition without an ISR or an ELR"
refs: [KIP-966]
model: builtin:/tla/KafkaMistakes.tla
config: search.cfg
set: {MaxRecords: 0, MaxFences: 3, MaxCrashes: 2}
check: none
goal:
  elects-last-leader: '\E r \in Replicas : controller.leader = None /\ controller.elr = {r} /\ Restart(r) /\ controller''.leader = r'
