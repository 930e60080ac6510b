---- MODULE Orders ----
\* The IF hides the actions from the counts of the search, and three of them are never possible.
\* After the search, mc therefore examines every state again.
EXTENDS Integers, FiniteSets
CONSTANT N
VARIABLES stage, mail
Orders == 1..N
Init == stage = [o \in Orders |-> "new"] /\ mail = {}
Move(o, from, to) == stage[o] = from /\ stage' = [stage EXCEPT ![o] = to]
Post(o, kind) == mail' = mail \cup {[order |-> o, kind |-> kind]}
Send(o) == Move(o, "new", "sent") /\ Post(o, "request")
Answer(o) == Move(o, "sent", "answered") /\ \E kind \in {"yes", "no"} : Post(o, kind)
Close(o) == Move(o, "answered", "closed") /\ UNCHANGED mail
Resend(o) == (\A m \in mail : m.order # o) /\ Move(o, "sent", "new") /\ UNCHANGED mail
AskAgain(o) == Cardinality({m \in mail : m.order = o}) < 2 /\ Move(o, "answered", "sent") /\ UNCHANGED mail
Reopen(o) == Move(o, "closed", "new") /\ mail = {} /\ UNCHANGED mail
Next == \E o \in Orders :
  IF Cardinality(mail) < 2 * N
  THEN Send(o) \/ Answer(o) \/ Close(o) \/ Resend(o) \/ AskAgain(o) \/ Reopen(o)
  ELSE Close(o)
OneAnswer == \A o \in Orders : Cardinality({m \in mail : m.order = o}) <= 2
====
