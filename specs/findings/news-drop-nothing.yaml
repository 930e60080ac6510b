# The remedy of news-drop-an-expansion: news of an equal partition epoch tell a leader nothing new.
name: news-drop-nothing
title: A leader that passes over news of a partition epoch that it knows keeps its proposal
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 1,
      track_acks: with-hw, equal_epoch_news: off}
check: [acked-all-never-lost, committed-on-leader, hw-within-controller-isr, hw-within-maximal-isr]
expect:
  acked-all-never-lost: holds
  committed-on-leader: holds
  hw-within-controller-isr: holds
  hw-within-maximal-isr: holds
refs: [KAFKA-13790]
limits: {states: 50000000}
