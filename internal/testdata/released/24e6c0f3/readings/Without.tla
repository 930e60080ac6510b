---- MODULE Without ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x
Init == x = 0
Reset == x' = 0
Step == ENABLED Reset /\ x' = (x + 1) % 4
Next == Reset \/ Step
Small == x < 3
====
