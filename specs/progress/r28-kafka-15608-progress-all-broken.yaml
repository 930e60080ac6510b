name: r28-kafka-15608-progress-all-broken
title: R28. A follower that is out of range and cannot be told where it diverges asks for ever
about: >-
  The leader has forgotten its epoch with the directory that it left, so that no fetch diverges: whatever the
  follower asks is out of range, and one that only tries again (out_of_range: retry) does so for ever. One
  that cuts its log (truncate, the default here) gets away. A follower with a record too many never has the
  leader's log; one that was fenced and is back, with an empty log like the leader's, has it and never joins,
  for no fetch of it counts. Without a fence nobody leaves the ISR, and joins-isr holds. In a cluster:
  OFFSET_OUT_OF_RANGE for one partition, again and again, after a move between directories.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, log_swaps: 1, fences: 1, unfences: 1, lag_timeouts: 0,
      max_leader_epoch: 1, elections: 1, reply_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, out_of_range: retry, swap_keeps_epoch: off}
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: {violated: 6}
  joins-isr: {violated: 6}
limits: {states: 50000000}
refs: [R28, KAFKA-15608, KAFKA-20961]
