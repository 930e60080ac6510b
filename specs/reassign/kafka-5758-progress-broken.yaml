name: kafka-5758-progress-broken
title: A follower that is never told of another partition never catches up with this one
about: >-
  kafka-5758-broken as a question about runs that go on for ever, where the request to stop the other partition is
  lost: every follower may fetch, and b2 does without success. Once it is told (OtherStopped), it catches up.
model: kafka
generation: "0.11"
set: {replicas: 2, min_insync_replicas: 1, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 0,
      max_leader_epoch: 0, reply_hw: after, reassignment: process, fetcher_failures: 1}
without: [PartitionFails, OtherFails, OtherStopped]
fairness: all
check: [follower-catches-up, joins-isr]
expect:
  follower-catches-up: {violated: 3}
  joins-isr: {violated: 3}
limits: {states: 50000000}
refs: [KAFKA-5758]
