name: kafka-13141-fixed
title: "KAFKA-13141: committed records survive on 2 replicas if the leader ignores a diverged follower's fetch offset"
about: >-
  With the fix, the leader does not record the fetch offset of a follower whose log has diverged. The leader resumes
  tracking the follower's progress after the follower has truncated its log. This spec uses two replicas. With three
  replicas, a separate bug in leader re-election can still lose a committed record (see the spec
  kafka-13141-three-replicas-broken). What operators see: no sign of this in logs or metrics. The follower's reported lag
  is unchanged until its next fetch.
model: kafka
generation: kip-497
set: {replicas: 2, min_insync_replicas: 1, records: 2, session_expirations: 1, session_recoveries: 1, lag_timeouts: 0,
      max_leader_epoch: 3, planned_elections: 3, fetch_response_hw: after, hw_waits_for_caught_up: off,
      shrink_bumps_leader_epoch: off, ignore_hw_on_divergence: on, ignore_diverging_fetch_offset: on}
check: [committed-on-leader, committed-stable]
expect:
  committed-on-leader: holds
  committed-stable: holds
limits: {states: 50000000}
refs: [R14, KAFKA-13141]
