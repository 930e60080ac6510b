---- MODULE Operands ----
\* The names that grammar.txt uses. The model has one state.
EXTENDS Integers, Sequences, FiniteSets, Bags, TLC, TLCExt,
        SequencesExt, FiniteSetsExt, Functions, Folds, BagsExt, Bitwise, Combinatorics,
        Relation, Graphs

CONSTANTS m1, m2, m3
VARIABLES vZero, vTwo, vMinus, vLarge, vTrue, vText, vModel, vEmpty, vSet, vRange, vSets,
          vNone, vPair, vSeq, vPairs, vFunc, vBag, vOwner, vRec, vNested

Models == {m1, m2, m3}
Twice(F(_), arg) == F(F(arg))
RECURSIVE Total(_)
Total(set) == IF set = {} THEN 0 ELSE LET one == CHOOSE one \in set : TRUE IN one + Total(set \ {one})

Init ==
  /\ vZero = 0 /\ vTwo = 2 /\ vMinus = -3 /\ vLarge = 1073741824
  /\ vTrue = TRUE /\ vText = "zebra" /\ vModel = m2
  /\ vEmpty = {} /\ vSet = {3, 0, 1} /\ vRange = 1..3 /\ vSets = {{}, {2}, {1, 3}}
  /\ vNone = <<>> /\ vPair = <<1, 2>> /\ vSeq = <<3, 1, 2>> /\ vPairs = {<<2, 1>>, <<1, 2>>, <<1, 1>>}
  /\ vFunc = [key \in 0..2 |-> 2 - key] /\ vBag = (2 :> 1 @@ 5 :> 2)
  /\ vOwner = [key \in {m1, m2} |-> {1}]
  /\ vRec = [a |-> 3, b |-> "apple"]
  /\ vNested = [r |-> [a |-> 1, b |-> "a"], q |-> <<2, 0>>, s |-> {1, 2}]
Next == FALSE /\ UNCHANGED vZero

\* Only TLC evaluates this. AssertError catches an error, and TLCFP evaluates and
\* sorts a value as if it were stored in a state.
Report(number, expression) ==
  /\ PrintT(number)
  /\ ~AssertError("", \A result \in {expression} : TLCFP(result) \in Int /\ PrintT(ToString(<<result>>)))
====
