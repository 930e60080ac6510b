---- MODULE SimulateToFiles ----
EXTENDS Integers
VARIABLE n
Init == n = 0
Next == n' \in {(n + 1) % 5, (n + 2) % 5}
====
