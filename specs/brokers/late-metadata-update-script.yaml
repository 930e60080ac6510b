name: late-metadata-update-script
title: Data loss when the high watermark does not wait for a new ISR member (scripted example)
about: >-
  The leader receives the AlterPartition response for an ISR shrink, and then requests that the follower be added
  back. The metadata update for the shrink arrives later, on another thread. The leader applies the update and clears
  its pending ISR change, although the request to add the follower is still in flight. It commits a record without the
  follower. The controller then adds the follower to the ISR and elects it. No broker stops, no session expires, and
  min.insync.replicas is 2.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, track_acks: with-hw}
check: [hw-within-controller-isr, hw-within-maximal-isr, committed-on-leader]
expect:
  hw-within-controller-isr: violated
  hw-within-maximal-isr: violated
  committed-on-leader: violated
steps:
  - produce: {to: b1, values: m, count: 1}
  - fetch: b2
  - respond: b2
  - shrink: b3
  - alter-partition
  - answer:
    expect: {known_isr: "1,2", pending: none}
  - fetch: b3
    expect: {pending: expand, maximal_isr: "1,2,3"}
  - fetch: b2
    expect: {hw: {b1: 0}}
  - learn: b1
    note: The metadata update for the ISR shrink arrives. The request to add b3 is still in flight.
    expect: {pending: none, maximal_isr: "1,2", hw: {b1: 1}, acked: m, proposal: requested}
  - alter-partition:
    expect: {isr: "1,2,3", leo: {b3: 0}}
  - learn: b1
    expect: {known_isr: "1,2,3", hw: {b1: 1}}
  - elect: b3
  - learn: b3
    expect: {role: {b3: leader}, leo: {b3: 0}, acked: m}
