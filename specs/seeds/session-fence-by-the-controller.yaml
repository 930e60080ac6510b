name: session-fence-by-the-controller
title: The controller fences a paused broker after 9 seconds, before the leader detects any lag
doc: To test replica.lag.time.max.ms, block the follower's Fetch requests instead of pausing the whole broker.
about: >-
  A paused broker stops sending heartbeats, so its session expires before replica.lag.time.max.ms does. The controller
  shrinks the ISR without changing the leader epoch. The ISR still meets min.insync.replicas, so the broker does not
  become an eligible leader replica.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2}
clock: {lag: 30s, session: 9s}
check: [committed-never-lost, epoch-bumped-only-when-needed, fenced-not-in-isr]
refs: [A37, C05, C06, C07, C08, C20, D04]
steps:
  - produce: {values: r}
  - advance: 1s
  - freeze: b3
  - await: {isr: "1,2", within: 30s}
    expect: {elapsed: 9s, fenced: b3, elr: none, leader: b1, leader_epoch: 0, partition_epoch: 1, actions: Fence b3}
  - advance: 30s
    expect: {isr: "1,2", elr: none, under_replicated: yes, under_min_isr: no}
  - thaw: b3
  - advance: 1s
    expect: {isr: "1,2,3", fenced: none, leader_epoch: 0, partition_epoch: 2}
