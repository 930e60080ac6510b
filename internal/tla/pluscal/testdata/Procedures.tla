---- MODULE Procedures ----
EXTENDS Integers, Sequences, TLC
CONSTANT N
(* --algorithm Procedures {
  variables total = 0, mode \in {"fast", "slow"}, seen = [i \in 1..N |-> FALSE], spare;
  define {
    Finished == /\ total > 0  \* a comment
                /\ \A i \in 1..N : seen[i]
  }
  macro Mark(slot, value) { slot := value; assert value \in BOOLEAN }
  procedure Add(amount, times = 1) variables step = amount + 1; {
    add:+  total := total + step;
    again:- if (times > 1) { call Add(amount, times - 1); return }
            else if (times = 1) { call Log(amount); return }
            else { return };
  }
  procedure Log(entry) { log: print <<entry, total>>; return }
  fair process (Worker \in 1..N) variables round = 0, size \in 1..2; {
    loop: while (round < 2) {
            round := round + 1;
    mark:+  Mark(seen[self], round > 1);
          };
          either { mode := "slow"; pause:- skip } or { await total > round } or { goto Done };
    pick: with (i \in 1..2, j = i + total) { total := j || spare := i };
          call Add(total, round);
  }
  fair+ process (Monitor = 0) variable ok = total = 0; {
    watch: ok := /\ total >= 0
                 /\ \/ ok
                    \/ Finished;
           call Log(ok); goto watch
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "8a1435d9" /\ chksum(tla) = "6b07fa81")
CONSTANT defaultInitValue
VARIABLES pc, total, mode, seen, spare, stack

(* define statement *)
Finished == /\ total > 0
            /\ \A i \in 1..N : seen[i]

VARIABLES amount, times, step, entry, round, size, ok

vars == << pc, total, mode, seen, spare, stack, amount, times, step, entry, 
           round, size, ok >>

ProcSet == (1..N) \cup {0}

Init == (* Global variables *)
        /\ total = 0
        /\ mode \in {"fast", "slow"}
        /\ seen = [i \in 1..N |-> FALSE]
        /\ spare = defaultInitValue
        (* Procedure Add *)
        /\ amount = [ self \in ProcSet |-> defaultInitValue]
        /\ times = [ self \in ProcSet |-> 1]
        /\ step = [ self \in ProcSet |-> amount[self] + 1]
        (* Procedure Log *)
        /\ entry = [ self \in ProcSet |-> defaultInitValue]
        (* Process Worker *)
        /\ round = [self \in 1..N |-> 0]
        /\ size \in [1..N -> 1..2]
        (* Process Monitor *)
        /\ ok = total = 0
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> CASE self \in 1..N -> "loop"
                                        [] self = 0 -> "watch"]

add(self) == /\ pc[self] = "add"
             /\ total' = total + step[self]
             /\ pc' = [pc EXCEPT ![self] = "again"]
             /\ UNCHANGED << mode, seen, spare, stack, amount, times, step, 
                             entry, round, size, ok >>

again(self) == /\ pc[self] = "again"
               /\ IF times[self] > 1
                     THEN /\ /\ amount' = [amount EXCEPT ![self] = amount[self]]
                             /\ times' = [times EXCEPT ![self] = times[self] - 1]
                          /\ step' = [step EXCEPT ![self] = amount'[self] + 1]
                          /\ pc' = [pc EXCEPT ![self] = "add"]
                          /\ UNCHANGED << stack, entry >>
                     ELSE /\ IF times[self] = 1
                                THEN /\ /\ entry' = [entry EXCEPT ![self] = amount[self]]
                                        /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "Log",
                                                                                 pc        |->  Head(stack[self]).pc,
                                                                                 entry     |->  entry[self] ] >>
                                                                             \o Tail(stack[self])]
                                        /\ step' = [step EXCEPT ![self] = Head(stack[self]).step]
                                     /\ pc' = [pc EXCEPT ![self] = "log"]
                                     /\ UNCHANGED << amount, times >>
                                ELSE /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
                                     /\ step' = [step EXCEPT ![self] = Head(stack[self]).step]
                                     /\ amount' = [amount EXCEPT ![self] = Head(stack[self]).amount]
                                     /\ times' = [times EXCEPT ![self] = Head(stack[self]).times]
                                     /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
                                     /\ entry' = entry
               /\ UNCHANGED << total, mode, seen, spare, round, size, ok >>

Add(self) == add(self) \/ again(self)

log(self) == /\ pc[self] = "log"
             /\ PrintT(<<entry[self], total>>)
             /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
             /\ entry' = [entry EXCEPT ![self] = Head(stack[self]).entry]
             /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
             /\ UNCHANGED << total, mode, seen, spare, amount, times, step, 
                             round, size, ok >>

Log(self) == log(self)

loop(self) == /\ pc[self] = "loop"
              /\ IF round[self] < 2
                    THEN /\ round' = [round EXCEPT ![self] = round[self] + 1]
                         /\ pc' = [pc EXCEPT ![self] = "mark"]
                         /\ mode' = mode
                    ELSE /\ \/ /\ mode' = "slow"
                               /\ pc' = [pc EXCEPT ![self] = "pause"]
                            \/ /\ total > round[self]
                               /\ pc' = [pc EXCEPT ![self] = "pick"]
                               /\ mode' = mode
                            \/ /\ pc' = [pc EXCEPT ![self] = "Done"]
                               /\ mode' = mode
                         /\ round' = round
              /\ UNCHANGED << total, seen, spare, stack, amount, times, step, 
                              entry, size, ok >>

mark(self) == /\ pc[self] = "mark"
              /\ seen' = [seen EXCEPT ![self] = round[self] > 1]
              /\ Assert((round[self] > 1) \in BOOLEAN, 
                        "Failure of assertion at line 10, column 44 of macro called at line 21, column 13.")
              /\ pc' = [pc EXCEPT ![self] = "loop"]
              /\ UNCHANGED << total, mode, spare, stack, amount, times, step, 
                              entry, round, size, ok >>

pause(self) == /\ pc[self] = "pause"
               /\ TRUE
               /\ pc' = [pc EXCEPT ![self] = "pick"]
               /\ UNCHANGED << total, mode, seen, spare, stack, amount, times, 
                               step, entry, round, size, ok >>

pick(self) == /\ pc[self] = "pick"
              /\ \E i \in 1..2:
                   LET j == i + total IN
                     /\ spare' = i
                     /\ total' = j
              /\ /\ amount' = [amount EXCEPT ![self] = total']
                 /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "Add",
                                                          pc        |->  "Done",
                                                          step      |->  step[self],
                                                          amount    |->  amount[self],
                                                          times     |->  times[self] ] >>
                                                      \o stack[self]]
                 /\ times' = [times EXCEPT ![self] = round[self]]
              /\ step' = [step EXCEPT ![self] = amount'[self] + 1]
              /\ pc' = [pc EXCEPT ![self] = "add"]
              /\ UNCHANGED << mode, seen, entry, round, size, ok >>

Worker(self) == loop(self) \/ mark(self) \/ pause(self) \/ pick(self)

watch == /\ pc[0] = "watch"
         /\ ok' = (/\ total >= 0
                   /\ \/ ok
                      \/ Finished)
         /\ /\ entry' = [entry EXCEPT ![0] = ok']
            /\ stack' = [stack EXCEPT ![0] = << [ procedure |->  "Log",
                                                  pc        |->  "watch",
                                                  entry     |->  entry[0] ] >>
                                              \o stack[0]]
         /\ pc' = [pc EXCEPT ![0] = "log"]
         /\ UNCHANGED << total, mode, seen, spare, amount, times, step, round, 
                         size >>

Monitor == watch

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == Monitor
           \/ (\E self \in ProcSet: Add(self) \/ Log(self))
           \/ (\E self \in 1..N: Worker(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in 1..N : /\ WF_vars((pc[self] # "pause") /\ Worker(self))
                              /\ SF_vars(mark(self))
                              /\ WF_vars((pc[self] # "again") /\ Add(self))
                              /\ SF_vars(add(self))                              /\ WF_vars(Log(self))
        /\ SF_vars(Monitor) /\ SF_vars(Log(0))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
