---- MODULE Jobs ----
EXTENDS Naturals, Sequences, TLC
CONSTANT Workers
VARIABLES queue, owner, n
vars == <<queue, owner, n>>
Init == queue = <<>> /\ owner = [w \in Workers |-> {}] /\ n = 0
Submit == /\ n < 2
          /\ queue' = Append(queue, [id |-> n, tag |-> "a\"b"])
          /\ n' = n + 1
          /\ UNCHANGED owner
Take(w) == /\ queue # <<>>
           /\ owner' = [owner EXCEPT ![w] = @ \cup {Head(queue).id}]
           /\ queue' = Tail(queue)
           /\ UNCHANGED n
Reset == n = 2 /\ queue = <<>> /\ n' = 0 /\ UNCHANGED queue /\ owner' = [w \in Workers |-> {}]
Work == Submit \/ \E w \in Workers : Take(w)
Next == Work \/ Reset
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
Unfair == Init /\ [][Next]_vars
TypeOK == n \in 0..2
Idle == \A w \in Workers : owner[w] = {}
Started == n > 0
Settles == <>[](n = 2)
Reaches == <>(n = 2)
Grows == [][n' >= n]_n
Stays == [](n = 1 => [](n = 1))
Wrong == n = 1 => queue[5].id = 0
Asserting == Next /\ Assert(n < 1, "too many")
Faulty == Next /\ (n = 1 => queue[5].id = 0)
Swaps == Permutations(Workers)
Give(w, k) == k < 9 /\ Take(w)
Parts(w, c) == \/ \E k \in DOMAIN queue : Give(w, k) /\ n = 1
               \/ Give(w, n)
               \/ n = 0 /\ Submit
Split == \/ \E w \in Workers : Parts(w, "c")
         \/ \E k \in 1..n : Submit
Short == ~(n = 2 /\ queue = <<>>)
====
