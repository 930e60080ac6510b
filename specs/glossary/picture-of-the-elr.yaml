name: picture-of-the-elr
title: A replica stays eligible to lead if its removal makes the ISR smaller than min.insync.replicas
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
    expect: {isr: "1,2", elr: none}
  - kill: b2
  - fence: b2
    expect: {isr: b1, elr: b2, under_min_isr: yes}
