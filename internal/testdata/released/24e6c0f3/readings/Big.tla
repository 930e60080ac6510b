---- MODULE Big ----
EXTENDS Integers, Sequences, FiniteSets, TLC, Json
VARIABLES x, size
Init == x = 0 /\ size = JsonDeserialize("big.json").size
Next == x' = (x + 1) % 4 /\ UNCHANGED size
Small == x < 2 \/ size > 0
====
