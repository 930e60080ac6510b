name: kafka-7897-fixed
title: "KAFKA-7897: truncation is safe with 2 replicas when every record carries its leader epoch"
about: >-
  Upgrading to message format 0.11 or later avoids the bug, because each record then carries its leader epoch. The
  epoch cache is then complete, and followers truncate at the right offset. This spec uses two replicas. With three
  replicas, a separate bug in leader re-election can still make a follower truncate a committed record (see the spec
  kafka-7415-three-replicas-broken). What operators see: these truncations stop once the message format is 0.11 or later.
  Since 3.0, brokers write no older format.
model: kafka
generation: kip-320
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 2, planned_elections: 2, fetch_response_hw: after, hw_waits_for_caught_up: off}
check: [never-truncates-committed, remote-prefix-matches]
expect:
  never-truncates-committed: holds
  remote-prefix-matches: holds
limits: {states: 50000000}
refs: [R08, KAFKA-7897]
