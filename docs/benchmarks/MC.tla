---- MODULE MC ----
EXTENDS TwoPhase
Consistent == TC!TCConsistent
====
