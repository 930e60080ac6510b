name: missionaries-and-cannibals
title: "Missionaries and cannibals puzzle: how to get all six people across the river"
doc: >-
  The counterexample solves the puzzle in eleven crossings.
model: missionaries-and-cannibals
check: [somebody-stays]
expect:
  somebody-stays: {violated: 12}
symmetry: off
