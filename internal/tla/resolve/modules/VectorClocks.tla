---- MODULE VectorClocks ----
EXTENDS Naturals, Sequences, Functions

\* Each entry is ahead of every earlier entry in at least one component.
IsCausalOrder(entries, Clock(_)) ==
  LET Time(i, k) == IF k \in DOMAIN Clock(entries[i]) THEN Clock(entries[i])[k] ELSE 0
  IN \A j \in 2..Len(entries) : \A i \in 1..(j - 1) :
       \E k \in DOMAIN Clock(entries[j]) : Time(i, k) < Time(j, k)

LOCAL Ext == INSTANCE SequencesExt

\* An entry's clock has a larger sum than the clock of each entry that happened before it.
\* TLC may order concurrent entries differently.
CausalOrder(entries, Clock(_), Node(_), Nodes(_)) ==
  LET Sum(clock) == FoldFunctionOnSet(+, 0, clock, Nodes(clock))
      order == Ext!SetToSeq({<<Sum(Clock(entries[i])), i>> : i \in DOMAIN entries})
  IN [i \in DOMAIN order |-> entries[order[i][2]]]
====
