name: kafka-6604-fixed
title: "KAFKA-6604: with the proposed fix, a restarted broker keeps its checkpointed high watermark"
about: >-
  This script runs the same scenario as kafka-6604-broken with a proposed fix that was never released. With the fix,
  the broker preserves checkpoint entries for partitions that it has not learned of yet.
model: kafka
generation: "2.1"
set: {replicas: 2, min_insync_replicas: 1, restart_before_fence: on, checkpoint_drops_unhosted: off}
check: [latest-offset-monotone]
expect:
  latest-offset-monotone: holds
refs: [KAFKA-6604]
steps:
  - produce: {to: b1, values: m}
  - replicate: {follower: b2, rounds: 2}
  - latest: b1
    expect: {offsets: 1}
  - checkpoint: b2
  - kill: b2
  - restart: b2
  - checkpoint-early: b2
    expect: {refused: the checkpoint file keeps the entries, checkpoint: {b2: 1}}
  - elect: b2
  - learn: b2
    expect: {leo: {b2: 1}, hw: {b2: 1}}
  - latest: b2
    expect: {offsets: 1}
