name: kip-966-isr-does-not-heal-around-silent-followers
title: "KIP-966: the high watermark stalls if followers outside the ISR stop fetching"
about: >-
  A lagging follower leaves the ISR and never fetches again. If both followers do so, the ISR is below
  min.insync.replicas and pending records correctly stay uncommitted. If only one does, the high watermark can
  still stall. When the follower's lag timeout expires, the leader does not recompute the high watermark until
  the next append. The partition keeps a leader, and every ISR change completes. What operators see: a broker's
  fetcher thread has died while the broker still sends heartbeats.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 2,
      max_leader_epoch: 0, track_acks: with-hw}
fairness: silent
check: [offline-heals, follower-catches-up, joins-isr, pending-resolves, produce-answered, hw-advances,
        broker-recovers, follower-hw-converges, elr-recovers]
expect:
  offline-heals: vacuous
  follower-catches-up: {violated: 6}
  joins-isr: {violated: 5}
  pending-resolves: holds
  produce-answered: {violated: 6}
  hw-advances: {violated: 12}
  broker-recovers: vacuous
  follower-hw-converges: {violated: 11}
  elr-recovers: vacuous
limits: {states: 50000000}
refs: [KIP-966]
