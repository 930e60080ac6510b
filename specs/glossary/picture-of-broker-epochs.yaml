name: picture-of-broker-epochs
title: A restarted broker registers with a new broker epoch
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - produce: {values: a}
  - settle
  - kill: b3
  - fence: b3
    expect: {isr: "1,2", fenced: b3}
  - restart: b3
    expect: {incarnation: {b3: 1}, isr: "1,2", fenced: none}
