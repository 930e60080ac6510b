# The script version of reelected-leader-stale-offsets. b1's recorded offset for b2 is wrong from b1's second
# election onward. isr-recorded-sound detects this at once; remote-leo-sound skips b2 while b2 is in the
# previous epoch.
name: reelected-leader-script
title: Data loss when a re-elected leader trusts follower offsets from its earlier epoch (scripted example)
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_acks: with-hw}
check: [committed-on-leader, hw-within-maximal-isr, isr-recorded-sound, remote-leo-sound]
expect:
  committed-on-leader: {violated: 24}
  hw-within-maximal-isr: {violated: 21}
  isr-recorded-sound: violated
  remote-leo-sound: holds
steps:
  - freeze: b3
  - produce: {values: x, count: 1, acks: all}
  - settle
  - freeze: b1
  - thaw: b3
  - elect: b3
  - settle
  - freeze: b2
  - elect: b1
  - thaw: b1
  - settle
  - look:
    expect: {leo: {b1: 1, b2: 0, b3: 1}, hw: {b1: 1}, acked: x, known_leo: {b2: 1}}
  - freeze: b1
  - thaw: b2
  - elect: b2
  - settle
