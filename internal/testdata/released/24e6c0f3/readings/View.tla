---- MODULE View ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, h
Init == x = 0 /\ h = 0
Next == x' = (x + 1) % 4 /\ h' = (h + 1) % 8
V == x
====
