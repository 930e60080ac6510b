name: kip-966-isr-does-not-heal-around-silent-followers
title: Followers that stay silent outside the ISR keep the high watermark where it is
about: >-
  Who lags is removed and says nothing more. If both followers do, the ISR is below min ISR and a record that
  was taken before waits for them, as it must. If one does, the other fetches and has everything, but the lag
  window of the silent one ends without anybody looking at the high watermark: the next append would. The
  partition is led, and no ISR change hangs. In a cluster: a broker whose fetcher thread died while its
  session lives.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, track_acks: with-hw}
fairness: silent
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: holds
  follower-catches-up: {violated: 6}
  joins-isr: {violated: 5}
  pending-resolves: holds
  produce-answered: {violated: 6}
  hw-advances: {violated: 12}
  broker-recovers: holds
  follower-hw-converges: {violated: 11}
  elr-recovers: holds
limits: {states: 50000000}
refs: [KIP-966]
