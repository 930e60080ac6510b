name: reassignment-leaves-replica-in-elr
title: "KIP-966: a replica that a reassignment removed is still listed as eligible to lead until the next election"
about: >-
  The controller caps min.insync.replicas at the number of replicas. With min.insync.replicas=3, a reassignment from
  three replicas to two leaves the removed replica among the eligible leader replicas (ELR). At the next partition
  change, two ISR members meet the capped minimum, so the controller clears the ELR. Fencing a broker that is outside
  the ISR does not count as a partition change.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - min-isr: 3
  - reassign: b3
    expect: {isr: "1,2", elr: "3"}
  - fence: b3
    expect: {isr: "1,2", elr: "3"}
  - elect: b2
    expect: {leader: b2, isr: "1,2", elr: none}
refs: [KIP-966]
