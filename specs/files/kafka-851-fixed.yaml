name: kafka-851-fixed
title: "KAFKA-851: with the fix, a restarted follower keeps its high watermark and its log"
about: >-
  This script repeats kafka-851-broken, but b2 learns of all its partitions before it writes the checkpoint file. b2
  therefore still has the committed record when it becomes leader.
model: kafka
generation: "0.10.2"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on, checkpoint_drops_unhosted: off}
check: [hw-within-controller-isr, committed-on-leader]
expect:
  hw-within-controller-isr: holds
  committed-on-leader: holds
refs: [KAFKA-851]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
  - checkpoint: b2
  - kill: b2
  - restart: b2
  - checkpoint-early: b2
    expect: {refused: the checkpoint file keeps the entries, checkpoint: {b2: 1}}
  - learn: b2
    expect: {leo: {b2: 1}, isr: [b1, b2], committed: m}
  - fence: b1
  - learn: b2
    expect: {role: {b2: leader}, log: {b2: m}}
