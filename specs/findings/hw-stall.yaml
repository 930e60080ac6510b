# mc found this delay; see docs/findings.md. The next write ends the stall.
name: hw-stall
title: The high watermark stalls because the leader does not recompute it when it stops waiting for a lagging follower
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2}
steps:
  - shrink: b3
  - replicate: {follower: b3, rounds: 1}
  - produce: {to: b1, values: a}
  - alter-partition
  - answer
  - learn: b1
  - replicate: {follower: b2, rounds: 2}
  - lag-out: b3
  - replicate: {follower: b2, rounds: 2}
    expect: {isr: "b1, b2", leo: {b2: 1}, hw: {b1: 0}}
  - produce: {to: b1, values: b}
    expect: {hw: {b1: 1}}
