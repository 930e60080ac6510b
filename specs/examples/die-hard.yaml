name: die-hard
title: "Die Hard puzzle: how to measure 4 gallons with a 3-gallon jug and a 5-gallon jug"
doc: >-
  The counterexample to the invariant never-four solves the puzzle.
model: die-hard
check: [no-more-than-they-hold, never-four]
expect:
  no-more-than-they-hold: holds
  never-four: {violated: 7}
symmetry: off
