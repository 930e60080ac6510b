name: kip-966-isr-does-not-heal-without-second-return
title: A broker that returns and is fenced again keeps the high watermark where it is
about: >-
  Two fences and one return. A follower that is back may join, so that the leader waits for it; it is fenced
  again, and as that is no ISR change nobody looks at the high watermark: the other follower's fetches tell
  nothing new, and the next append would. Whether a leader that is gone gets rid of its proposal is
  left open, as it might be by a lag window, of which there is none here. The partition is led, and who is
  there joins. In a cluster: a broker that comes and goes, and produce requests that time out on an idle partition.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 2, unfences: 1, lag_timeouts: 0,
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
  elr-recovers: holds
limits: {states: 50000000}
refs: [KIP-966]
