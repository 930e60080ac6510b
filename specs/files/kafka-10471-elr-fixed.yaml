name: kafka-10471-elr-fixed
title: "KAFKA-10471: with the fix, a broker that loses power during startup is no longer an eligible leader replica"
about: >-
  Kafka 4.1 deletes the clean shutdown file before loading logs. After the power failure, b2 registers without its
  previous broker epoch and stops being an eligible leader replica (ELR). b2 lost no records, but the controller cannot
  know that.
model: kafka
generation: "4.1"
set: {replicas: 2, min_insync_replicas: 2, track_restarts: on, power_failures: 1}
check: [unclean-restart-excluded]
expect:
  unclean-restart-excluded: holds
refs: [KAFKA-10471, KIP-966]
steps:
  - shut-down: b2
  - stop: b2
    expect: {elr: [b2]}
  - loading-crash: b2
    expect: {marker: {b2: no}}
  - restart: b2
    expect: {elr: none}
