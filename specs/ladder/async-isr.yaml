name: async-isr
title: A leader that asks for ISR changes and does not wait keeps its high watermark valid
model: kafkaspec/async-isr
set: {replicas: 3, max_offset: 2, max_version: 3}
check: [ValidHighWatermark, TypeOkIntended]
expect:
  ValidHighWatermark: holds-within-bounds    # the model is infinite; its constants constrain it
  TypeOkIntended: holds-within-bounds
symmetry: off
limits: {states: 500000000}
refs: [KIP-497]
