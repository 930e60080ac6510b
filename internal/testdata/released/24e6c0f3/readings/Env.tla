---- MODULE Env ----
EXTENDS Integers, Sequences, FiniteSets, TLC, IOUtils
VARIABLES x, env
Init == x = 0 /\ env = IOEnv
Next == x' = (x + 1) % 4 /\ UNCHANGED env
Small == x < atoi(env.LIMIT)
====
