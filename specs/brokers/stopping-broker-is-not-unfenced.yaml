name: stopping-broker-is-not-unfenced
title: A broker that is fenced during controlled shutdown stays fenced until it restarts
about: >-
  A broker requests a controlled shutdown and is fenced before it stops. Its later heartbeats still request
  shutdown, and the controller responds that it may stop. The broker is not unfenced, so it cannot become leader
  or join the ISR.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
check: [committed-never-lost, fenced-not-in-isr]
steps:
  - shut-down: b3
    expect: {isr: "1,2", stopping: b3}
  - fence: b3
    expect: {fenced: b3}
  - unfence: b3
    expect: {refused: controlled shutdown, fenced: b3}
  - stop: b3
  - restart: b3
    expect: {fenced: none, stopping: none}
  - settle:
    expect: {isr: "1,2,3"}
