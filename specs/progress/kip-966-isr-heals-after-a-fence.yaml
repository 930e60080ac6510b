name: kip-966-isr-heals-after-a-fence
title: "KIP-966: a broker whose session expired rejoins the ISR if it comes back and followers keep fetching"
about: >-
  One broker's session expires and is renewed. Eventually the partition has a leader and a full ISR, all high
  watermarks advance, and producers get their responses. What operators see (4.1 with ELR): the ISR shrinks once and
  expands once.
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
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
  elr-recovers: vacuous
limits: {states: 50000000}
refs: [KIP-966]
