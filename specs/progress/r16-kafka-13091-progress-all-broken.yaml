name: r16-kafka-13091-progress-all-broken
title: R16. If the laggard comes back, its own fetch raises the high watermark that the shrink left behind
about: >-
  Under the fairness that makes every follower fetch again the failure cannot be seen: the laggard's next
  fetch is the reason to look that the confirmation was not. r16-kafka-13091-progress-silent asks the question
  that tells. In a cluster: a delay instead of a time-out.
model: kafka
generation: kip-497
set: {replicas: 3, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 2,
      max_leader_epoch: 0, reply_hw: after, hw_waits_for_caught_up: off, shrink_bumps_leader_epoch: off,
      equal_epoch_news: off, track_acks: with-hw, hw_after_alter_commit: off}
fairness: all
check: [produce-answered, hw-advances]
expect:
  produce-answered: holds
  hw-advances: holds
limits: {states: 50000000}
refs: [R16, KAFKA-13091]
