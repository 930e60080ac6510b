# The second finding of docs/findings.md as a search: no broker stops, no session expires. The answer to a shrink
# comes before the news of it; what the leader proposes in between is forgotten when the news come.
name: news-drop-an-expansion
title: A leader forgets the newcomer that it has proposed when it hears twice of the change before
model: kafka
generation: "4.3"
set: {replicas: 3, min_insync_replicas: 2, records: 1, fences: 0, unfences: 0, lag_timeouts: 1, elections: 1,
      track_acks: with-hw}
check: [acked-all-never-lost, committed-on-leader, hw-within-controller-isr, hw-within-maximal-isr]
expect:
  acked-all-never-lost: {violated: 13}
  committed-on-leader: {violated: 13}
  hw-within-controller-isr: {violated: 11}
  hw-within-maximal-isr: {violated: 12}
refs: [KAFKA-13790]
limits: {states: 50000000}
