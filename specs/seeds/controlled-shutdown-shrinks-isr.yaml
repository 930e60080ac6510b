name: controlled-shutdown-shrinks-isr
title: Controlled shutdown removes a broker from the ISR immediately
about: The controller shrinks the ISR without waiting for a session timeout or for replica.lag.time.max.ms.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
check: [committed-never-lost]
refs: [A37, B25]
steps:
  - produce: {values: r}
  - advance: 1s
  - shut-down: b3
    expect: {isr: "1,2", elapsed: 0s, stopping: b3, leader_epoch: 0}
  - stop: b3
  - advance: 1s
  - restart: b3
    expect: {fenced: none}
  - advance: 1s
    expect: {isr: "1,2,3", log: {b3: r}}
