---- MODULE Settings ----
EXTENDS Integers, Sequences, FiniteSets, TLC, IOUtils
VARIABLES x, env
E == [all |-> IOEnv]
Init == x = 0 /\ env = E
Next == x' = (x + 1) % 4 /\ UNCHANGED env
Small == x < atoi(env.all.LIMIT) + 1
====
