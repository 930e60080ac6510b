name: dining-philosophers
title: "Dining philosophers: five philosophers can eat, and neighbors never eat at the same time"
model: dining-philosophers
check: [p1-is-fed, neighbours-do-not-eat, p1-eats]
expect:
  p1-is-fed: holds
  neighbours-do-not-eat: holds
  p1-eats: {reachable: 27}
symmetry: off
refs: [Chandy-Misra-1984]
