name: shrink-releases-the-high-watermark
title: The high watermark advances as soon as the leader learns that an ISR shrink is confirmed
doc: Brokers write their high watermarks to a checkpoint file every five seconds.
about: >-
  A paused follower stays in the ISR while the partition is idle. Once the follower has lagged for
  replica.lag.time.max.ms, the leader requests an ISR shrink. When the AlterPartition response arrives, the high
  watermark jumps from 12 to 18 and the waiting acks=all request succeeds. The follower later resumes and rejoins the
  ISR.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 5s, check: 2500ms, session: 30s, checkpoint: 5s}
check: [committed-never-lost, hw-within-isr, leader-hw-monotone, single-pending]
refs: [A38, A05, A24, A25, A28, A33, A36, A39, A16, A08]
steps:
  - produce: {values: first, count: 10}
    expect: {offsets: "0..9"}
  - advance: 5s
    expect: {leo: {b1: 10, b2: 10, b3: 10}, hw: {b1: 10}, acked: first-1..first-10, checkpoint: {b1: 10, b2: 10, b3: 10}, partition_epoch: 0}
  - freeze: b3
  - advance: 12s
    expect: {isr: "1,2,3", partition_epoch: 0}
    note: b3 has not fetched for 12 seconds, but it stays in the ISR because it has every record.
  - thaw: b3
  - produce: {values: warm-1, acks: 1}
    expect: {offsets: 10}
  - produce: {values: warm-all, acks: all}
    expect: {offsets: 11}
  - advance: 500ms
    expect: {hw: {b1: 12}, leo: {b1: 12, b2: 12, b3: 12}, acked: "first-1..first-10, warm-all"}
  - freeze: b3
  - produce: {values: one, count: 5, acks: 1}
    expect: {offsets: "12..16", acked_by_leader: "warm-1, one-1..one-5", hw: {b1: 12}, leo: {b1: 17}}
  - fetch: b2
    note: Followers receive records up to the log end offset. Consumers read only up to the high watermark.
    expect: {in_flight: {b2: "one-1, one-2, one-3, one-4, one-5"}, sees: "first-1..first-10, warm-1, warm-all"}
  - respond: b2
  - produce: {values: probe, acks: all}
    expect: {offsets: 17, waiting: probe, hw: {b1: 12}}
  - await: {pending: shrink, within: 8s}
    expect: {elapsed: 5s..7500ms}
  - look:
    expect: {hw: {b1: 12}, leo: {b1: 18}, known_leo: {b3: 12}, maximal_isr: "1,2,3", known_isr: "1,2,3", waiting: probe}
  - alter-partition:
    expect: {isr: "1,2", partition_epoch: 1, known_isr: "1,2,3", hw: {b1: 12}, waiting: probe, verdict: accepted}
  - answer:
    expect: {known_isr: "1,2", hw: {b1: 18}, waiting: none, partition_epoch: 1, waited: {probe: 5s..7500ms}}
  - thaw: b3
  - advance: 5s
    expect:
      isr: "1,2,3"
      partition_epoch: 2
      leader_epoch: 0
      leo: {b1: 18, b2: 18, b3: 18}
      hw: {b1: 18, b2: 18, b3: 18}
  - advance: 5s
    expect: {checkpoint: {b1: 18, b2: 18, b3: 18}}
