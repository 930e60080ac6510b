name: acks-one-lost-acks-all-kept
title: A leader crash causes data loss for acks=1 records, but acks=all records survive
about: >-
  All replicas have ten records when both followers are paused. Leader b1 acknowledges five more records with acks=1 and
  crashes. The new leader appends from offset 10. After restarting, b1 fetches from offset 15, learns that epoch 0 ends
  at offset 10, and truncates the five records. Kafka allows this loss because those records were never committed.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 1}
clock: {lag: 10s, session: 9s}
check: [committed-never-lost, acked-all-never-lost, hw-within-isr]
refs: [A54, A49, A09, A13, A47, A06, C10, C11, KIP-101, KIP-595]
steps:
  - produce: {values: ok, count: 10}
    expect: {offsets: "0..9"}
  - advance: 1s
    expect:
      leo: {b1: 10, b2: 10, b3: 10}
      hw: {b1: 10, b2: 10, b3: 10}
      acked: ok-1..ok-10
      cache: {b1: "0 0", b2: "0 0", b3: "0 0"}
  - freeze: [b2, b3]
  - advance: 1s
    note: A Fetch request waits at most 500 ms, so no follower has a request waiting at the leader now.
  - produce: {values: lost, count: 5, acks: 1}
    expect: {offsets: "10..14", acked_by_leader: lost-1..lost-5, hw: {b1: 10}, leo: {b1: 15, b2: 10, b3: 10}}
  - kill: b1
  - advance: 171ms
  - thaw: [b2, b3]
  - await: {leader: b2, within: 9s}
    expect: {elapsed: 8829ms, isr: "2,3", leader_epoch: 1, leo: {b1: 15}}
  - advance: 1s
    expect: {role: {b2: leader}, follows: {b3: b2}, sees: ok-1..ok-10, cache: {b2: "0 0, 1 10", b3: "0 0"}}
  - produce: {to: b2, values: new, count: 3}
    expect: {offsets: "10..12"}
  - advance: 1s
    expect:
      acked: ok-1..ok-10, new-1..new-3
      cache: {b1: "0 0", b2: "0 0, 1 10", b3: "0 0, 1 10"}
      leo: {b1: 15, b2: 13, b3: 13}
      sees: ok-1..ok-10, new-1..new-3
  - restart: b1
    expect: {leo: {b1: 15}, log: {b1: "ok-1..ok-10, lost-1..lost-5"}}
  - learn: b1
    expect: {follows: {b1: b2}, leo: {b1: 15}}
  - fetch: b1
    note: b1 fetches from offset 15 with last fetched epoch 0.
    expect: {in_flight: {b1: "diverging: epoch 0 ends at 10"}, known_leo: {b1: unknown}}
  - respond: b1
    expect: {leo: {b1: 10}, log: {b1: ok-1..ok-10}, cache: {b1: "0 0"}}
  - advance: 1s
    expect:
      leo: {b1: 13, b2: 13, b3: 13}
      hw: {b1: 13, b2: 13, b3: 13}
      log: {b1: "ok-1..ok-10, new-1..new-3", b2: "ok-1..ok-10, new-1..new-3", b3: "ok-1..ok-10, new-1..new-3"}
      epochs: {b1: "0,0,0,0,0,0,0,0,0,0,1,1,1"}
      cache: {b1: "0 0, 1 10", b2: "0 0, 1 10", b3: "0 0, 1 10"}
      isr: "1,2,3"
      sees: ok-1..ok-10, new-1..new-3
      committed: ok-1..ok-10, new-1..new-3
      acked_by_leader: lost-1..lost-5
