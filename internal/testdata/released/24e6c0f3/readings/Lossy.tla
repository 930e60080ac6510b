---- MODULE Lossy ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANT Lossy
VARIABLES x
Init == x = 0
Next == Lossy # TRUE /\ x' = (x + 1) % 4
Small == x < 3
====
