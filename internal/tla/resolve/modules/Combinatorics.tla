---- MODULE Combinatorics ----
EXTENDS Naturals

factorial[k \in Nat] == IF k < 2 THEN 1 ELSE factorial[k - 1] * k
choose(n, k) == NATIVE
====
