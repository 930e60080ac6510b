name: kafka-10471-elr-broken
title: "KAFKA-10471: a broker that loses power during startup wrongly stays eligible to lead"
about: >-
  This spec adds the bug to Kafka 4.1; no release behaves this way. b2 shuts down cleanly, becomes an eligible leader
  replica (ELR), and loses power while loading its logs. The clean shutdown file still exists, so b2 registers as if it
  had shut down cleanly.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 2, track_restarts: on, power_failures: 1, clean_shutdown_file_removed_late: on}
check: [unclean-restart-excluded]
expect:
  unclean-restart-excluded: violated
refs: [KAFKA-10471, KIP-966]
steps:
  - shut-down: b2
  - stop: b2
    expect: {elr: [b2]}
  - loading-crash: b2
    expect: {marker: {b2: yes}}
  - restart: b2
    expect: {elr: [b2]}
