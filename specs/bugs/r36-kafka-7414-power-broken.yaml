# r36-kafka-7414-broken gets there by elections. Here it takes what an operator sees: a machine loses power.
name: r36-kafka-7414-power-broken
title: R36. A power failure at the leader makes the follower that has everything stop itself
about: >-
  The only replica of the ISR loses power and with it a record that had not been flushed. It comes back, leads,
  and its log is shorter than that of a follower that was down meanwhile: the follower finds itself beyond the
  end of its leader's log and ends its process, again after every restart. What a claim that counts who is down
  against all kills of the run does not see: one kill has hidden the halt. In a cluster: after a power failure
  in a whole rack the brokers that lost nothing are those that keep stopping.
model: kafka
generation: kip-101
set: {replicas: 2, min_insync_replicas: 1, records: 1, kills: 1, lossy_crashes: 1, fences: 2, unfences: 0,
      lag_timeouts: 0, max_leader_epoch: 3, out_of_range: halt}
check: [nobody-halts]
expect:
  nobody-halts: {violated: 11}
limits: {states: 50000000}
refs: [R36, KAFKA-7414, KAFKA-3410]
