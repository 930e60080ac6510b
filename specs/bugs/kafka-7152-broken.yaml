name: kafka-7152-broken
title: "KAFKA-7152: an ISR shrink removes a follower that has every record but fetches slowly"
about: >-
  The leader treats a follower as lagging if the follower has not fetched recently, without comparing their offsets.
  On an idle partition, a follower that fetches slowly leaves the ISR although it has every record. The follower
  rejoins the ISR at its next fetch. What operators see: IsrShrinksPerSec and IsrExpandsPerSec rise for partitions without
  traffic.
model: kafka
generation: kip-279
set: {replicas: 2, min_insync_replicas: 1, records: 1, session_expirations: 1, session_recoveries: 1, lag_timeouts: 2,
      max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off, idle_follower_stays_in_isr: off}
check: [removes-only-laggards]
expect:
  removes-only-laggards: {violated: 3}
liveness: [isr-stabilises]
limits: {states: 50000000}
refs: [R11, KAFKA-7152]
