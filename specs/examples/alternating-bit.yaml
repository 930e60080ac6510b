name: alternating-bit
title: "Alternating bit protocol: messages are delivered over lossy channels"
doc: >-
  The search skips states with more than two messages in a channel.
model: alternating-bit
check: [d1-arrives, d2-arrives, received-is-sent, received]
expect:
  d1-arrives: holds-within-bounds
  d2-arrives: holds-within-bounds
  received-is-sent: holds-within-bounds
  received: {reachable: 3}
symmetry: off
