name: kafka-14296-in-3-3-1
title: "In 3.3.1 a leader in controlled shutdown is not demoted"
model: kafka
generation: "3.3.1"
set: {replicas: 2, min_insync_replicas: 1, records: 1, acks: "1", track_acks: with-hw, controlled_shutdowns: 1, session_expirations: 0, session_recoveries: 0, lag_timeouts: 0, max_leader_epoch: 1, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [stale-leader-has-news]
expect: {stale-leader-has-news: violated}
