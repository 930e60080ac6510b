--------------------------- MODULE KafkaMistakes ---------------------------
(* The source of mc's built-in traces, which test an implementation of      *)
(* KafkaReplication. `mc list traces` names them.                           *)
(*                                                                          *)
(* Each mistake is a wrong form of one definition. A configuration makes    *)
(* that mistake by substitution, as in CanFetch <- CanFetchInAnyEpoch.      *)
EXTENDS KafkaReplication

(* Truncation                                                               *)

\* Before KIP-279, a follower truncates to the leader's offset even if it lacks the leader's epoch.
KeptIgnoringOwnEpochs(f, l) == Min({Leo(f), EndOfEpoch(l, LastEpoch(f)).end})

DivergesByOffset(f, l) == epochCache[f] # {} /\ EndOfEpoch(l, LastEpoch(f)).end < Leo(f)
DivergesByEpoch(f, l)  == epochCache[f] # {} /\ EndOfEpoch(l, LastEpoch(f)).epoch < LastEpoch(f)

TruncateWithoutHw(r, offset) == log' = [log EXCEPT ![r] = SubSeq(@, 1, offset)] /\ UNCHANGED hw

(* The leader                                                               *)

\* A broker does not check that it is the leader.
KnowsAnyLeader(r) == metadata[r].leader # None

\* Before KIP-320, a fetch has no leader epoch.
CanFetchInAnyEpoch(f, l) == f # l /\ IsLeader(l) /\ metadata[f].leader = l

HwOver(l, members) == hw[l]..Max({hw[l], Min({Len(log'[l])} \cup {followerLeo'[l][f] : f \in members \ {l}})})
HwIf(l, counted, members) == IF Cardinality(counted) < EffectiveMinIsr THEN {hw[l]} ELSE HwOver(l, members)

HwIgnoringExpansion(l) == HwIf(l, isr'[l], isr'[l])
HwAssumingShrink(l)    == HwIf(l, isr'[l], IF alterPartition'[l] = None THEN isr'[l] ELSE alterPartition'[l].isr)
HwIgnoringMinIsr(l)    == HwOver(l, maximalIsr'[l])
HwCountingExpansion(l) == HwIf(l, maximalIsr'[l], maximalIsr'[l])

IsOutside(f, l) == f \notin isr[l] \cup controller.fenced
JoinsAtHw(f, l)         == IsOutside(f, l) /\ Leo(f) >= hw[l]
JoinsAtEpochStart(f, l) == IsOutside(f, l) /\ Leo(f) >= Len(SelectSeq(log[l], LAMBDA e : e < metadata[l].leaderEpoch))

ProposeWhilePending(l, newIsr) ==
  /\ alterPartition' = [alterPartition EXCEPT ![l] =
       [status |-> "sent", isr |-> newIsr, joining |-> newIsr \ isr[l],
        partitionEpoch |-> metadata[l].partitionEpoch]]
  /\ maximalIsr' = [maximalIsr EXCEPT ![l] = isr[l] \cup newIsr]
  /\ UNCHANGED isr

BecomeLeaderWithOldOffsets(l) ==
  /\ epochCache' = [epochCache EXCEPT ![l] = CacheWith(l, controller.leaderEpoch)]
  /\ AdoptIsr(l, controller.isr)
  /\ UNCHANGED <<log, followerLeo>>
  /\ AdvanceHw(l)

BecomeFollowerWithOldOffsets(f) == AdoptIsr(f, {}) /\ UNCHANGED <<replicaVars, followerLeo, committed>>

(* The controller                                                           *)

WithUncleanElr(c, newIsr, unclean) ==
  [c EXCEPT !.isr = newIsr, !.elr = IF Cardinality(newIsr) >= EffectiveMinIsr THEN {} ELSE (c.isr \cup c.elr) \ newIsr]

WithOldElr(c, newIsr, unclean) ==
  [c EXCEPT !.isr = newIsr,
            !.elr = (IF Cardinality(newIsr) >= EffectiveMinIsr THEN c.elr ELSE c.isr \cup c.elr) \ (newIsr \cup unclean)]

\* The partition epoch never changes, so the controller cannot recognize an outdated request.
UpdateWithoutEpoch(c, newIsr, unclean) ==
  {[d EXCEPT !.leaderEpoch = IF d.leader = c.leader THEN @ ELSE @ + 1] : d \in Elections(WithIsr(c, newIsr, unclean))}

\* Before KIP-841, fencing does not stop a request to add that broker to the ISR.
FencedUnlessJoining(c, r, unclean) ==
  IF \E l \in Replicas : InFlight(l) /\ r \in alterPartition[l].joining THEN {c}
  ELSE UpdatePartition([c EXCEPT !.fenced = @ \cup {r}], c.isr \ {r}, unclean)

\* Before KIP-903, a restart does not invalidate a request to add that broker to the ISR.
InFlightUnlessStopped(l) ==
  alterPartition[l] # None /\ alterPartition[l].status = "sent" /\ \A r \in alterPartition[l].joining : running[r]

-----------------------------------------------------------------------------
(* Goals: the steps in which a follower truncates                           *)

Truncates(f, l) == Leo(f)' < Leo(f) /\ FetchAndTruncate(f, l)
KnowsEpoch(l, f) == EndOfEpoch(l, LastEpoch(f)).epoch = LastEpoch(f)

TruncatesTail       == \E f, l \in Replicas : Truncates(f, l) /\ Leo(f)' > 0 /\ Leo(f)' = Leo(l)
TruncatesToEmpty    == \E f, l \in Replicas : Truncates(f, l) /\ Leo(l) = 0
TruncatesFirst      == \E f, l \in Replicas : Truncates(f, l) /\ Leo(f)' = 0 /\ Leo(l) >= Leo(f)
TruncatesReplaced   == \E f, l \in Replicas : Truncates(f, l) /\ Leo(f)' > 0 /\ Leo(l) >= Leo(f)
TruncatesOwnEpoch   == \E f, l \in Replicas : Truncates(f, l) /\ Leo(f)' > 0 /\ ~KnowsEpoch(l, f)
TruncatesEarlier    == \E f, l \in Replicas : Truncates(f, l) /\ Leo(f)' < EndOfEpoch(l, LastEpoch(f)).end
TruncatesTooLittle  == \E f, l \in Replicas : Truncates(f, l) /\ Diverges(f, l)'

-----------------------------------------------------------------------------
(* Constraints for the searches that generate the traces                    *)

\* KafkaReplication lets a leader delay its high watermark and an ISR expansion. Most code does not.
Eager == \A l \in {r \in Replicas : IsLeader(r)'} :
  LET fetching == {f \in Replicas : Fetch(f, l, FALSE) \/ Fetch(f, l, TRUE)}
      advances == fetching # {} \/ log'[l] # log[l] \/ metadata'[l] # metadata[l]
  IN /\ advances => hw'[l] = Max(NextHw(l))
     /\ \A f \in fetching : /\ CanJoinIsr(f, l) => alterPartition'[l] # None
                            /\ Fetch(f, l, FALSE) \/ hw'[f] = Min({hw'[l], Leo(f)'})

\* No mistake needs a rejected request, and the searches are much smaller without one.
NoRejection == \A l \in Replicas : alterPartition[l] # None => alterPartition[l].status # "rejected"

\* No fault occurs before a record is committed.
CommitsFirst == committed = <<>> => controller.fenced = {} /\ \A r \in Replicas : running[r]
=============================================================================
