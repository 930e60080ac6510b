name: leader-election-order
title: The controller prefers an ISR member as leader, then an eligible leader replica, then the last known leader
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 3, restart_before_fence: off}
check: [committed-never-lost, elr-well-formed]
refs: [B29, B27]
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
    expect: {leader: b1, isr: "1,2", elr: b3}
  - kill: b1
  - fence: b1
    expect: {leader: b2, isr: b2, elr: "1,3"}
    note: The controller elects b2 from the ISR.
  - kill: b2
  - fence: b2
    expect: {leader: nobody, isr: none, elr: "1,2,3", last_known: b2}
  - restart: b3
    note: b3 restarts after an unclean shutdown, so it is no longer an eligible leader replica (ELR).
    expect: {leader: nobody, elr: "1,2"}
  - restart: b1
    expect: {leader: nobody, elr: b2}
  - restart: b2
    expect: {leader: b2, isr: b2, elr: none, last_known: none}
    note: The ISR and the ELR are empty, so the controller elects the last known leader.
