name: tla-forgotten-expansion
title: "A leader that forgets a pending ISR expansion loses a committed record in the TLA+ module"
about: >-
  This spec turns on an unfixed Kafka bug; see docs/findings.md. The metadata log repeats an ISR shrink after the
  leader has asked to add the follower again. The leader commits a record without that follower, which then joins
  the ISR and is elected. No broker crashes.
model: KafkaReplication.tla
set: {ForgetsExpansion: "TRUE", MaxFences: 1, MaxLagTimeouts: 1, MaxPowerFailures: 0}
check: [CommittedNeverLost]
expect:
  CommittedNeverLost: {violated: 12}
