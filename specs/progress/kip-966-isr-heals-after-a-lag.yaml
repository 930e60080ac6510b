name: kip-966-isr-heals-after-a-lag
title: "KIP-966: a follower that was removed for lagging rejoins the ISR if every follower keeps fetching"
about: >-
  A follower lags, leaves the ISR, fetches again and rejoins, for every order of requests and responses. What
  operators see (4.1 with ELR): the ISR shrinks once and expands once.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 1,
      max_leader_epoch: 0, track_acks: with-hw}
fairness: all
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: vacuous
  follower-catches-up: holds
  joins-isr: holds
  pending-resolves: holds
  produce-answered: holds
  hw-advances: holds
  broker-recovers: vacuous
  follower-hw-converges: holds
  elr-recovers: vacuous
limits: {states: 50000000}
refs: [KIP-966]
