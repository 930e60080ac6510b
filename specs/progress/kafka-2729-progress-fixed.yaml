name: kafka-2729-progress-fixed
title: "KAFKA-2729: a caught-up follower rejoins the ISR if the leader gets every metadata update"
about: >-
  With the fix, the leader receives every ISR change as a metadata update. A follower that returns and fetches
  eventually rejoins the ISR. What operators see: an ISR expansion follows every shrink caused by a brief session
  loss.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 1,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off}
fairness: all
check: [joins-isr]
expect:
  joins-isr: holds
limits: {states: 50000000}
refs: [R09, KAFKA-2729, KIP-497]
