name: safety-with-two-replicas
title: The safety checks pass with two replicas and one process crash
about: >-
  Each epoch has at most one leader, and the leader is in the ISR. Logs match below the high watermark. The leader never
  overestimates a follower's log end offset. A leader's high watermark never decreases, and does not advance while the
  ISR is below min.insync.replicas. At most one ISR change is pending, and the maximal ISR contains the ISR.
model: kafka
generation: kip-966
set: {replicas: 2, min_insync_replicas: 2, records: 2, process_crashes: 1, session_expirations: 2, session_recoveries: 2, lag_timeouts: 2, max_leader_epoch: 2, fetch_response_hw: after,
      reapply_same_partition_epoch: off}
check: [leader-in-isr, isr-non-empty, one-leader-per-epoch, log-matching-below-hw, remote-leo-sound, leader-hw-monotone,
        follower-hw-within-log, hw-within-maximal-isr, hw-needs-min-isr, single-pending, isr-within-maximal, epochs-monotone,
        elr-well-formed, elr-complete, committed-on-leader]
limits: {states: 4000000}
refs: [A03, A12, A21, A24, A31, A32, B03, B12, B27, B30, C03, KIP-966]
