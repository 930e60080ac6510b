---- MODULE SequencesExtTheorems ----
EXTENDS Sequences, SequencesExt, Functions, Integers, WellFoundedInduction

StrictPrefixesDetermineDef(S, Step(_, _)) == UNSUPPORTED
StrictSuffixesDetermineDef(S, Step(_, _)) == UNSUPPORTED
TailInductiveDefHypothesis(f, S, initial, Step(_, _)) == UNSUPPORTED
TailInductiveDefConclusion(f, S, initial, Step(_, _)) == UNSUPPORTED
FrontInductiveDefHypothesis(f, S, initial, Step(_, _)) == UNSUPPORTED
FrontInductiveDefConclusion(f, S, initial, Step(_, _)) == UNSUPPORTED
====
