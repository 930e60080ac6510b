name: picture-of-the-lag-window
title: A follower that lags for longer than replica.lag.time.max.ms leaves the ISR
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
steps:
  - advance: 1s
  - hold: b3
  - produce: {values: a, acks: 1}
  - await: {isr: "1,2", within: 60s}
    expect: {now: 45s, fenced: none, leo: {b1: 1, b2: 1, b3: 0}}
