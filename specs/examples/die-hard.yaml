name: die-hard
title: "Die Hard puzzle: a counterexample measures 4 gallons with 3- and 5-gallon jugs"
doc: >-
  The counterexample to the invariant never-four solves the puzzle.
model: die-hard
check: [no-more-than-they-hold, never-four]
expect:
  no-more-than-they-hold: holds
  never-four: {violated: 7}
symmetry: off
