name: async-isr
title: "KIP-497: every ISR member reaches the high watermark despite asynchronous ISR changes (ported from TLA+)"
model: kafkaspec/async-isr
set: {replicas: 3, max_offset: 2, max_version: 3}
check: [ValidHighWatermark, TypeOkIntended]
expect:
  ValidHighWatermark: holds-within-bounds    # the state space is infinite, so the constants bound the search
  TypeOkIntended: holds-within-bounds
symmetry: off
limits: {states: 500000000}
refs: [KIP-497]
