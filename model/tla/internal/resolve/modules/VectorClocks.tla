---- MODULE VectorClocks ----
EXTENDS Naturals, Sequences, Functions

\* Each entry is ahead of every earlier entry in at least one component.
IsCausalOrder(entries, Clock(_)) ==
  LET Time(i, k) == IF k \in DOMAIN Clock(entries[i]) THEN Clock(entries[i])[k] ELSE 0
  IN \A j \in 2..Len(entries) : \A i \in 1..(j - 1) :
       \E k \in DOMAIN Clock(entries[j]) : Time(i, k) < Time(j, k)

CausalOrder(entries, Clock(_), Node(_), Nodes(_)) == UNSUPPORTED
====
