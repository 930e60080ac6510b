---- MODULE Spellings ----
\* The definitions NameA and NameB are equal. One with parameters replaces Ready, and one without is a property.
EXTENDS Integers, FiniteSets, FiniteSetsExt, Bags
CONSTANT Ready(_, _)
VARIABLES sent, phase
vars == <<sent, phase>>
Node == 1..4
Round == 1..3
Kind == {"prepare", "commit"}
Quorum == {Q \in SUBSET Node : Cardinality(Q) = 3}
Msg(k, n, r) == [kind |-> k, node |-> n, round |-> r]
Rank(k) == IF k = "prepare" THEN 1 ELSE 2
Send(k, n, r) == /\ phase[n][r] = Rank(k) - 1
                 /\ phase' = [phase EXCEPT ![n][r] = Rank(k)]
                 /\ sent' = sent \cup {Msg(k, n, r)}
Init == sent = {} /\ phase = [n \in Node |-> [r \in Round |-> 0]]
Next == \E n \in Node, r \in Round : Send("prepare", n, r) \/ (Ready("prepare", r) /\ Send("commit", n, r))
Safe == \A r \in Round : Ready("commit", r) => Ready("prepare", r)

Of(k, r) == {m \in sent : m.kind = k /\ m.round = r}
All(k, r) == {Msg(k, n, r) : n \in Node}
Senders(k, r) == {m.node : m \in Of(k, r)}

\* Quorums
CountA(k, r) == Cardinality(Of(k, r)) >= 2
CountB(k, r) == Cardinality({n \in Node : Msg(k, n, r) \in sent}) >= 2
QuantifyA(k, r) == Quantify(sent, LAMBDA m : m.kind = k /\ m.round = r) >= 2
QuantifyB(k, r) == Cardinality(Senders(k, r)) >= 2
QuorumA(k, r) == \E Q \in Quorum : \A n \in Q : Msg(k, n, r) \in sent
QuorumB(k, r) == \E Q \in Quorum : {Msg(k, n, r) : n \in Q} \subseteq sent
PhaseA(k, r) == \E Q \in Quorum : \A n \in Q : phase[n][r] >= Rank(k)
PhaseB(k, r) == {n \in Node : phase[n][r] >= Rank(k)} \in Quorum \cup {Node}
WitnessA(k, r) == \E S \in SUBSET Of(k, r) : Cardinality(S) = 2
WitnessB(k, r) == \E a, b \in sent : a.kind = k /\ b.kind = k /\ a.round = r /\ b.round = r /\ a # b

\* Filters
MeetA(k, r) == Cardinality({m \in sent : m \in All(k, r)}) >= 2
MeetB(k, r) == Cardinality(sent \cap [kind : {k}, node : Node, round : {r}]) >= 2
MissingA(k, r) == Cardinality(Node \ Senders(k, r)) <= 2
MissingB(k, r) == Cardinality(All(k, r) \ sent) <= 2
EmptyA(k, r) == \E m \in sent : m.kind = k /\ m.round = r
EmptyB(k, r) == sent \ All(k, r) # sent
ChooseA(k, r) == Of(k, r) # {} /\ (CHOOSE m \in Of(k, r) : TRUE).node <= 2
ChooseB(k, r) == Of(k, r) # {} /\ (CHOOSE m \in sent : m.kind = k /\ m.round = r).node <= 2

\* Images
ImageA(k, r) == \E m \in sent : m.kind = k /\ m.round = r
ImageB(k, r) == <<k, r>> \in {<<m.kind, m.round>> : m \in sent}
FlattenA(k, r) == Cardinality(Senders(k, r)) >= 2
FlattenB(k, r) == Cardinality(UNION {IF m.kind = k /\ m.round = r THEN {m.node} ELSE {} : m \in sent}) >= 2
InboxA(k, r) == Cardinality({n \in Node : \E m \in sent : m = Msg(k, n, r)}) >= 2
InboxB(k, r) == Cardinality(UNION {{m \in Of(k, r) : m.node = n} : n \in Node}) >= 2

\* Maxima
MaxA(k, r) == Max(Senders(k, r) \cup {0}) >= 3
MaxB(k, r) == Max({IF Msg(k, n, r) \in sent THEN n ELSE 0 : n \in Node}) >= 3
HighestA(k, r) == LET S == Senders(k, r) \cup {0} IN (CHOOSE n \in S : \A o \in S : o <= n) >= 3
HighestB(k, r) == (CHOOSE n \in 0..4 : \A o \in Node : o > n => Msg(k, o, r) \notin sent) >= 3

\* Bags
BagA(k, r) == BagCardinality(SetToBag(Of(k, r))) >= 2
BagB(k, r) == CopiesIn(<<k, r>>, BagOfAll(LAMBDA m : <<m.kind, m.round>>, SetToBag(sent))) >= 2
SumA(k, r) == FoldSet(LAMBDA m, sum : sum + 1, 0, Of(k, r)) >= 2
SumB(k, r) == MapThenSumSet(LAMBDA n : IF Msg(k, n, r) \in sent THEN 1 ELSE 0, Node) >= 2

\* Refinement mappings and action properties
T(mapping) == INSTANCE Tally WITH voted <- mapping
VotesA == T([n \in Node |-> {r \in Round : \E m \in sent : m.kind = "commit" /\ m.node = n /\ m.round = r}])!Spec
VotesB == T([n \in Node |-> {m.round : m \in {x \in sent : x.kind = "commit" /\ x.node = n}}])!Spec
RoundsA == T([n \in Node |-> {r \in Round : phase[n][r] = 2}])!Spec
RoundsB == T([n \in Node |-> {r \in Round : Msg("commit", n, r) \in sent}])!Spec
GrowsA == [][\A m \in sent : m \in sent']_vars
GrowsB == [][sent \subseteq sent']_vars
NewA == [][\A m \in sent' : m \notin sent => phase'[m.node][m.round] = Rank(m.kind)]_vars
NewB == [][\A m \in sent' \ sent : phase'[m.node][m.round] = Rank(m.kind)]_vars
====
