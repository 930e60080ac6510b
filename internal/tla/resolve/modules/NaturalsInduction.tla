---- MODULE NaturalsInduction ----
EXTENDS Integers

NatInductiveDefHypothesis(f, initial, Step(_, _)) == UNSUPPORTED
NatInductiveDefConclusion(f, initial, Step(_, _)) == UNSUPPORTED
FiniteNatInductiveDefHypothesis(f, initial, Step(_, _), first, last) == UNSUPPORTED
FiniteNatInductiveDefConclusion(f, initial, Step(_, _), first, last) == UNSUPPORTED
====
