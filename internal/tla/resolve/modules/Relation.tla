---- MODULE Relation ----
EXTENDS Naturals, FiniteSets

\* Properties of a relation that is given as an operator.
IsReflexiveUnder(R(_, _), S) == \A a \in S : R(a, a)
IsIrreflexiveUnder(R(_, _), S) == ~\E a \in S : R(a, a)
IsSymmetricUnder(R(_, _), S) == \A a, b \in S : R(a, b) => R(b, a)
IsAsymmetricUnder(R(_, _), S) == \A a, b \in S : R(a, b) => ~R(b, a)
IsAntiSymmetricUnder(R(_, _), S) == ~\E a, b \in S : R(a, b) /\ R(b, a) /\ a # b
IsTransitiveUnder(R(_, _), S) == \A a, b \in S : R(a, b) => \A c \in S : R(b, c) => R(a, c)
LOCAL Comparable(R(_, _), S) == ~\E a, b \in S : a # b /\ ~R(a, b) /\ ~R(b, a)
IsPartiallyOrderedUnder(R(_, _), S) ==
  IsReflexiveUnder(R, S) /\ IsAntiSymmetricUnder(R, S) /\ IsTransitiveUnder(R, S)
IsStrictlyPartiallyOrderedUnder(R(_, _), S) == IsIrreflexiveUnder(R, S) /\ IsTransitiveUnder(R, S)
IsTotallyOrderedUnder(R(_, _), S) == IsPartiallyOrderedUnder(R, S) /\ Comparable(R, S)
IsStrictlyTotallyOrderedUnder(R(_, _), S) == IsStrictlyPartiallyOrderedUnder(R, S) /\ Comparable(R, S)

\* Properties of a relation that is given as a function from pairs to Booleans.
IsReflexive(r, S) == IsReflexiveUnder(LAMBDA a, b : r[a, b], S)
IsIrreflexive(r, S) == IsIrreflexiveUnder(LAMBDA a, b : r[a, b], S)
IsSymmetric(r, S) == IsSymmetricUnder(LAMBDA a, b : r[a, b], S)
IsAsymmetric(r, S) == IsAsymmetricUnder(LAMBDA a, b : r[a, b], S)
IsAntiSymmetric(r, S) == IsAntiSymmetricUnder(LAMBDA a, b : r[a, b], S)
IsTransitive(r, S) == IsTransitiveUnder(LAMBDA a, b : r[a, b], S)
IsPartiallyOrdered(r, S) == IsPartiallyOrderedUnder(LAMBDA a, b : r[a, b], S)
IsStrictlyPartiallyOrdered(r, S) == IsStrictlyPartiallyOrderedUnder(LAMBDA a, b : r[a, b], S)
IsTotallyOrdered(r, S) == IsTotallyOrderedUnder(LAMBDA a, b : r[a, b], S)
IsStrictlyTotallyOrdered(r, S) == IsStrictlyTotallyOrderedUnder(LAMBDA a, b : r[a, b], S)

TransitiveClosure(r, S) ==
  LET RECURSIVE Grow(_)
      Grow(found) ==
        LET new == {b \in S \ found : \E a \in found : r[a, b]}
        IN IF new = {} THEN found ELSE Grow(found \cup new)
      reachable == [a \in S |-> Grow({b \in S : r[a, b]})]
  IN [a, b \in S |-> b \in reachable[a]]
ReflexiveTransitiveClosure(r, S) == TransitiveClosure([a, b \in S |-> a = b \/ r[a, b]], S)
IsConnected(r, S) == ReflexiveTransitiveClosure(r, S) = [a, b \in S |-> TRUE]
====
