---- MODULE Functions ----
EXTENDS Integers, Folds

Range(f) == ACCELERATED
IsInjective(f) == NATIVE
LOCAL InverseOfInjection(f) == NATIVE
AntiFunction(f) == IF IsInjective(f) THEN InverseOfInjection(f) ELSE [y \in Range(f) |-> CHOOSE k \in DOMAIN f : f[k] = y]
FoldFunction(Combine(_, _), initial, f) == NATIVE
FoldFunctionOnSet(Combine(_, _), initial, f, keys) == NATIVE

SumFunction(f) == FoldFunction(+, 0, f)
SumFunctionOnSet(f, keys) == FoldFunctionOnSet(+, 0, f, keys)

Restrict(f, keys) == [k \in keys |-> f[k]]
RestrictDomain(f, P(_)) == [k \in {j \in DOMAIN f : P(j)} |-> f[k]]
RestrictValues(f, P(_)) == [k \in {j \in DOMAIN f : P(f[j])} |-> f[k]]
IsRestriction(f, g) == DOMAIN f \subseteq DOMAIN g /\ f = Restrict(g, DOMAIN f)
Pointwise(f, g, Combine(_, _)) == [k \in DOMAIN f |-> Combine(f[k], g[k])]
Inverse(f, from, to) ==
  [y \in to |-> IF y \in Range(f) THEN CHOOSE k \in from : f[k] = y ELSE CHOOSE k \in from : TRUE]

Injection(from, to) == {f \in [from -> to] : IsInjective(f)}
Surjection(from, to) == {f \in [from -> to] : to \subseteq Range(f)}
Bijection(from, to) == {f \in [from -> to] : IsInjective(f) /\ to \subseteq Range(f)}
ExistsInjection(from, to) == \E f \in Injection(from, to) : TRUE
ExistsSurjection(from, to) == \E f \in Surjection(from, to) : TRUE
ExistsBijection(from, to) == \E f \in Bijection(from, to) : TRUE
====
