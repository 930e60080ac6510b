---- MODULE Sequential ----
EXTENDS Integers, Sequences
(* PlusCal options (termination, labelRoot L, -lineWidth 60)
--algorithm Sequential
variables a = 12, b = 18, result = [gcd |-> 0, steps |-> 0];
procedure Finish(value) begin
  result.gcd := value || result.steps := result.steps + 1;
  return
end procedure
begin
  while a # b do
    if a < b then b := b - a
    elsif a > 2 * b then a := a - b; a := a - b
    else a := a - b
    end if
  end while;
  call Finish(a)
end algorithm *)
\* BEGIN TRANSLATION (chksum(pcal) = "c2564299" /\ chksum(tla) = "c7041c75")
CONSTANT defaultInitValue
VARIABLES pc, a, b, result, stack, value

vars == << pc, a, b, result, stack, value >>

Init == (* Global variables *)
        /\ a = 12
        /\ b = 18
        /\ result = [gcd |-> 0, steps |-> 0]
        (* Procedure Finish *)
        /\ value = defaultInitValue
        /\ stack = << >>
        /\ pc = "L2"

L1 == /\ pc = "L1"
      /\ result' = [result EXCEPT !.gcd = value,
                                  !.steps = result.steps + 1]
      /\ pc' = Head(stack).pc
      /\ value' = Head(stack).value
      /\ stack' = Tail(stack)
      /\ UNCHANGED << a, b >>

Finish == L1

L2 == /\ pc = "L2"
      /\ IF a # b
            THEN /\ IF a < b
                       THEN /\ b' = b - a
                            /\ pc' = "L2"
                            /\ a' = a
                       ELSE /\ IF a > 2 * b
                                  THEN /\ a' = a - b
                                       /\ pc' = "L3"
                                  ELSE /\ a' = a - b
                                       /\ pc' = "L2"
                            /\ b' = b
                 /\ UNCHANGED << stack, value >>
            ELSE /\ /\ stack' = << [ procedure |->  "Finish",
                                     pc        |->  "Done",
                                     value     |->  value ] >>
                                 \o stack
                    /\ value' = a
                 /\ pc' = "L1"
                 /\ UNCHANGED << a, b >>
      /\ UNCHANGED result

L3 == /\ pc = "L3"
      /\ a' = a - b
      /\ pc' = "L2"
      /\ UNCHANGED << b, result, stack, value >>

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == Finish \/ L2 \/ L3
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
