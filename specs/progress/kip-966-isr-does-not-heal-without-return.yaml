name: kip-966-isr-does-not-heal-without-return
title: "KIP-966: if a fenced broker never returns, the partition stays online but under-replicated"
about: >-
  One broker is fenced and may never return. The partition keeps a leader, and its high watermark advances. The
  lost broker never catches up. If it was the leader, its last Produce requests get no response. For two session
  expiries, see kip-966-isr-does-not-heal-without-second-return. What operators see: a machine is lost permanently.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 1, track_acks: with-hw}
fairness: gone
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: holds
  follower-catches-up: {violated: 6}
  joins-isr: holds
  pending-resolves: holds
  produce-answered: {violated: 7}
  hw-advances: holds
  broker-recovers: {violated: 6}
  follower-hw-converges: {violated: 10}
  elr-recovers: vacuous
limits: {states: 50000000}
refs: [KIP-966]
