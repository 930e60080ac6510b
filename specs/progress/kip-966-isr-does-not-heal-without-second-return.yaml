name: kip-966-isr-does-not-heal-without-second-return
title: "KIP-966: the high watermark stalls if a fenced follower comes back and is then fenced again"
about: >-
  A fenced follower returns and is eligible to join the ISR, so the high watermark waits for it. The follower is then
  fenced again. The ISR does not change, so the leader does not recompute the high watermark until the next append.
  The partition keeps a leader, and running followers join the ISR. This spec allows no lag timeouts, and that limit
  can leave an ISR change pending. mc therefore reports holds-within-bounds for the property pending-resolves. What
  operators see: a broker repeatedly loses its session, and Produce requests time out on an idle partition.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 2, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 1, track_acks: with-hw}
fairness: gone
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: holds
  follower-catches-up: {violated: 5}
  joins-isr: holds
  pending-resolves: holds-within-bounds
  produce-answered: {violated: 7}
  hw-advances: {violated: 15}
  broker-recovers: {violated: 5}
  follower-hw-converges: {violated: 10}
  elr-recovers: vacuous
limits: {states: 50000000}
refs: [KIP-966]
