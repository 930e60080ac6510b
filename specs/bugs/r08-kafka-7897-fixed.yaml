name: r08-kafka-7897-fixed
title: R08. Every record carries its epoch
about: >-
  With epochs in the records the cache has an entry for each of them, and a lookup finds the fork. That is so
  with two replicas. With three both claims break as those of r07-kafka-7415-three-broken do, which is the same
  protocol, by what chapter 2.7 tells. In a cluster: raise the message format to 0.11 or later; from 3.0 on
  nothing else is written.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 2, elections: 2, reply_hw: after, hw_waits_for_caught_up: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
