# The script version of lost-alter-partition-not-retried.
name: lost-alter-partition-script
title: "KAFKA-14010: an ISR change stays pending after its AlterPartition request is lost (scripted example)"
model: kafka
generation: "3.1"
set: {replicas: 2, min_insync_replicas: 1, lost_isr_responses: 1}
without: [Resend]
check: [pending-change-under-way]
expect:
  pending-change-under-way: violated
refs: [KAFKA-14010]
steps:
  - produce: {to: b1, values: m}
  - fetch: b2
  - respond: b2
  - shrink: b2
  - do: LoseAnswer b1
    expect: {proposal: lost, pending: shrink}
  - settle
  - look:
    expect: {proposal: lost, pending: shrink, isr: "1,2"}
