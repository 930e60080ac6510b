name: tla-progress
title: "After the faults stop, small clusters of the TLA+ module elect a leader, accept writes and commit them"
about: >-
  A broker that is down or fenced may never return, and the others must not wait for it. Each row changes
  KafkaProgress.cfg, which has three brokers, min ISR 2, one record, the ELR and no fault.
model: KafkaProgress.tla
check: [Progress]
limits: {states: 500000}  # for each search, so that an endless one cannot hide the counterexample of a later row
grid:
  # A follower falls silent or loses records, and min ISR exceeds the number of brokers.
  - {Replicas: "{b1, b2}", MinIsr: 3, MaxLagTimeouts: 1, MaxPowerFailures: 1}
  # Two of three brokers serve, at exactly min ISR.
  - {MaxFences: 1}
  # Crashes empty both the ISR and the eligible leader replicas (ELR).
  - {Replicas: "{b1, b2}", MinIsr: [1, 2], MaxCrashes: 3}
  # Two leaders write conflicting records, and only a part of the ELR returns.
  - {Replicas: "{b1, b2}", MinIsr: [1, 2], MaxRecords: 2, MaxFences: 2, MaxUnfences: 2}
  # A broker loses records, is fenced and restarts.
  - {Replicas: "{b1, b2}", MaxFences: 2, MaxUnfences: 1, MaxPowerFailures: 1}
  # Two followers leave the ISR together, and return one by one.
  - {MinIsr: [1, 3], MaxLagTimeouts: 1}
  # All three brokers crash.
  - {MaxRecords: 0, MaxCrashes: 3}
  # A broker crashes while it leaves or joins the ISR.
  - {MaxLagTimeouts: 1, MaxCrashes: 1}
  # A broker is fenced while it leaves or joins the ISR (KIP-841).
  - {MaxLagTimeouts: 1, MaxFences: 1}
  # The remaining rows have no ELR. The last ISR member crashes, or loses records.
  - {ElrEnabled: "FALSE", Replicas: "{b1, b2}", MinIsr: [1, 2], MaxFences: 1, MaxUnfences: 1, MaxCrashes: 1, MaxPowerFailures: 1}
  # The leader of three brokers fails over, or loses power as the last ISR member.
  - {ElrEnabled: "FALSE", MaxLagTimeouts: 1, MaxPowerFailures: 1}
