name: r18-kafka-13916-progress-silent-broken
title: R18. Where who has left may be silent, a request waits though the lag window has ended
about: >-
  The leader waits for a follower that was caught up, is out of the ISR, and says nothing more. Its lag window
  ends, and nobody looks at the high watermark then: the next append would. So this fairness does not tell the
  broken form from the fixed one either. In a cluster: on an idle partition the request times out, with and
  without KIP-841.
model: kafka
generation: kip-903
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 2, unfences: 1, lag_timeouts: 1,
      max_leader_epoch: 2, track_acks: with-hw, eligible_not_fenced: off}
fairness: silent
check: [produce-answered]
expect:
  produce-answered: {violated: 7}
limits: {states: 50000000}
refs: [R18, KAFKA-13916, KIP-841]
