name: tla-stale-offsets
title: "A re-elected leader that keeps stale follower offsets loses a committed record in the TLA+ module"
about: >-
  This spec turns on an unfixed Kafka bug; see docs/findings.md. A leader misses the term of another leader, in which
  a follower truncates a record. It then commits that record, and the follower is elected. No broker crashes.
model: KafkaReplication.tla
set: {KeepsStaleOffsets: "TRUE", PreferredElections: "TRUE", MaxFences: 3, MaxLagTimeouts: 0, MaxPowerFailures: 0}
check: [CommittedNeverLost]
expect:
  CommittedNeverLost: {violated: 12}
