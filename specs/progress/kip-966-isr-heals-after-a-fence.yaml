name: kip-966-isr-heals-after-a-fence
title: The ISR heals after a session that expired, if the broker returns and every follower fetches
about: >-
  One session expires and is renewed. Everything comes back: a leader, the ISR, the high watermark at the
  leader and at its followers, the producers' answers. In a cluster (4.1 with ELR): one shrink, one expansion.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 1, track_acks: with-hw}
fairness: all
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: holds
  follower-catches-up: holds
  joins-isr: holds
  pending-resolves: holds
  produce-answered: holds
  hw-advances: holds
  broker-recovers: holds
  follower-hw-converges: holds
  elr-recovers: holds
limits: {states: 50000000}
refs: [KIP-966]
