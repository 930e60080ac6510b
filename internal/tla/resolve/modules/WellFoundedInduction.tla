---- MODULE WellFoundedInduction ----
EXTENDS NaturalsInduction

\* A relation is a set of pairs.
OpToRel(Less(_, _), S) == {<<a, b>> \in S \X S : Less(a, b)}
PreImage(F(_), S, r) == OpToRel(LAMBDA a, b : <<F(a), F(b)>> \in r, S)
SetLessThan(b, r, S) == {a \in S : <<a, b>> \in r}
IsTransitivelyClosedOn(r, S) ==
  \A b \in S : \A a \in SetLessThan(b, r, S) : SetLessThan(a, r, S) \subseteq SetLessThan(b, r, S)
TransitiveClosureOn(r, S) ==
  LET RECURSIVE Grow(_)
      Grow(q) ==
        IF IsTransitivelyClosedOn(q, S) THEN q
        ELSE Grow(q \cup OpToRel(LAMBDA a, c : \E b \in S : {<<a, b>>, <<b, c>>} \subseteq q, S))
  IN Grow((S \X S) \cap r)
LexPairOrdering(q, r, S, T) ==
  OpToRel(LAMBDA a, b : <<a[1], b[1]>> \in q \/ (a[1] = b[1] /\ <<a[2], b[2]>> \in r), S \X T)
LexProductOrdering(r, S, length) ==
  LET Less(a, b) == \E k \in 1..length : <<a[k], b[k]>> \in r /\ \A i \in 1..(k - 1) : a[i] = b[i]
  IN OpToRel(Less, [1..length -> S])
WFInductiveDefines(f, S, Step(_, _)) == f = [a \in S |-> Step(f, a)]

IsWellFoundedOn(r, S) == UNSUPPORTED
WFDefOn(r, S, Step(_, _)) == UNSUPPORTED
OpDefinesFcn(f, S, Step(_, _)) == UNSUPPORTED
WFInductiveUnique(S, Step(_, _)) == UNSUPPORTED
====
