----------------------------- MODULE Truncation -----------------------------
(* Log truncation in one Kafka partition, before and after KIP-101.         *)
(*                                                                          *)
(* A follower that restarts or gets a new leader must drop the records that *)
(* the leader lacks. Before KIP-101, it truncated to its high watermark,    *)
(* which can be stale. Since KIP-101, it asks the leader where its last     *)
(* leader epoch ends. Every replica stays in the ISR in this model.         *)
EXTENDS Naturals, Sequences

CONSTANTS Replicas,       \* the brokers that host the partition
          MaxRecords,     \* a bound on the length of a log
          MaxEpoch,       \* a bound on the number of elections
          UseLeaderEpoch  \* TRUE for KIP-101, FALSE for high-watermark truncation

VARIABLES leader, epoch,  \* the current leader and its leader epoch
          log,            \* log[r][i] is the epoch in which record i was appended
          hw,             \* hw[r] is the high watermark of replica r
          truncating,     \* the followers that must truncate before they fetch
          committed       \* the records that a leader has acknowledged

vars == <<leader, epoch, log, hw, truncating, committed>>

Min(a, b) == IF a < b THEN a ELSE b
Prefix(s, n) == SubSeq(s, 1, Min(n, Len(s)))
Followers == Replicas \ {leader}

Init == /\ leader \in Replicas
        /\ epoch = 0
        /\ log = [r \in Replicas |-> <<>>]
        /\ hw = [r \in Replicas |-> 0]
        /\ truncating = {}
        /\ committed = <<>>

Produce ==
  /\ Len(log[leader]) < MaxRecords
  /\ log' = [log EXCEPT ![leader] = Append(@, epoch)]
  /\ UNCHANGED <<leader, epoch, hw, truncating, committed>>

\* A fetch response carries the leader's records and its current high watermark.
Fetch(f) ==
  /\ f \notin truncating
  /\ log' = [log EXCEPT ![f] = @ \o SubSeq(log[leader], Len(@) + 1, Len(log[leader]))]
  /\ hw' = [hw EXCEPT ![f] = hw[leader]]
  /\ UNCHANGED <<leader, epoch, truncating, committed>>

\* The leader commits a record once every follower has it.
Commit ==
  /\ truncating = {}
  /\ \A r \in Replicas : Len(log[r]) > hw[leader]
  /\ hw' = [hw EXCEPT ![leader] = @ + 1]
  /\ committed' = IF hw'[leader] > Len(committed) THEN Prefix(log[leader], hw'[leader])
                                                  ELSE committed
  /\ UNCHANGED <<leader, epoch, log, truncating>>

Restart(f) ==
  /\ truncating' = truncating \cup {f}
  /\ UNCHANGED <<leader, epoch, log, hw, committed>>

Elect(f) ==
  /\ epoch < MaxEpoch
  /\ leader' = f
  /\ epoch' = epoch + 1
  /\ truncating' = Replicas \ {f}
  /\ UNCHANGED <<log, hw, committed>>

\* OffsetsForLeaderEpoch: the end offset of epoch e in the leader's log.
EndOffset(e) == Len(SelectSeq(log[leader], LAMBDA other : other <= e))

TruncationOffset(f) ==
  IF ~UseLeaderEpoch THEN hw[f]
  ELSE IF log[f] = <<>> THEN 0
  ELSE EndOffset(log[f][Len(log[f])])

Truncate(f) ==
  /\ f \in truncating
  /\ log' = [log EXCEPT ![f] = Prefix(@, TruncationOffset(f))]
  /\ hw' = [hw EXCEPT ![f] = Min(@, TruncationOffset(f))]
  /\ truncating' = truncating \ {f}
  /\ UNCHANGED <<leader, epoch, committed>>

Next == \/ Produce
        \/ Commit
        \/ \E f \in Followers : Fetch(f) \/ Restart(f) \/ Truncate(f) \/ Elect(f)

Spec == Init /\ [][Next]_vars

\* The leader has every committed record.
NoDataLoss == Prefix(log[leader], Len(committed)) = committed
=============================================================================
