name: kip-966-isr-does-not-heal-without-return
title: One broker that was fenced and does not return leaves the partition led, and itself behind
about: >-
  Nobody has to come back. With one fence the partition is led and its high watermark advances; the broker
  that is gone has neither its leader's log nor its high watermark, and if it led before, whoever wrote to it
  last gets no answer from it. With a second fence the high watermark may stand
  (kip-966-isr-does-not-heal-without-second-return). In a cluster: a machine that stays lost.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 1, unfences: 1, lag_timeouts: 0,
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
  elr-recovers: holds
limits: {states: 50000000}
refs: [KIP-966]
