---------------------------- MODULE KafkaProgress ----------------------------
(* A partition that stays offline satisfies every invariant. This module    *)
(* checks that after the faults stop, the brokers that are up elect a       *)
(* leader, join the ISR, accept writes and commit them.                     *)
(*                                                                          *)
(* Faults and writes stop in every behavior, because each has a bound.      *)
EXTENDS KafkaReplication

\* Brokers apply metadata and keep fetching. Nothing forces a fault, a write or a broker's return.
\* The controller responds to requests, and does not always reject a valid one.
\* Each condition includes Next, because fairness of an action that Next lacks would hide a stall.
Fairness ==
  /\ WF_vars((\E r \in Replicas : ApplyMetadata(r)) /\ Next)
  /\ \A f \in Replicas : WF_vars((\E l \in Replicas : Fetch(f, l, TRUE) \/ FetchAndTruncate(f, l)) /\ Next)
  /\ WF_vars((\E l \in Replicas : RejectAlterPartition(l) \/ ReceiveAcceptance(l) \/ ReceiveRejection(l)) /\ Next)
  /\ SF_vars((\E l \in Replicas : AcceptAlterPartition(l)) /\ Next)

FairSpec == Spec /\ Fairness

Leader == controller.leader
Up     == {r \in Replicas : running[r]} \ controller.fenced
Silent == (controller.isr \ controller.fenced) \ Up  \* ISR members that have a session but never fetch

\* This formula avoids EffectiveMinIsr, so that a mistake there cannot excuse a stall.
EnoughAreUp == Cardinality(Up) >= MinIsr \/ Up = Replicas

\* The controller knows of each stopped ISR member, and a broker that it can elect is up.
CanServe == Silent = {} /\ (Up = Replicas \/ (controller.isr \cup controller.elr) \cap Up # {})

LeaderAppends == Len(log'[Leader]) > Leo(Leader)

\* NextHw can stop short, and only a fetch or a write tries again. So a lone leader commits with a write.
CommitsIfAlone == Up = {Leader} => hw'[Leader] > Leo(Leader) /\ Len(committed') > Leo(Leader)

Serves ==
  /\ controller.leader \in Up
  /\ controller.isr = Up
  /\ \A r \in Up : /\ metadata[r] = MetadataFor(r, controller)
                   /\ log[r] = log[Leader]
                   /\ EnoughAreUp /\ Up # {Leader} => hw[r] = Leo(r)
  /\ Len(committed) >= hw[Leader]
  /\ EnoughAreUp /\ remaining.records > 0 => ENABLED (Next /\ LeaderAppends /\ CommitsIfAlone)

\* The leader can ask to remove a silent follower that holds back the high watermark.
CanShrink ==
  LET blocking == {f \in Silent : followerLeo[Leader][f] < Leo(Leader) /\ hw[Leader] < Leo(Leader)}
      LeaderAsksToShrink == alterPartition'[Leader] # None /\ blocking \ alterPartition'[Leader].isr # {}
  IN Leader \in Up /\ blocking # {} /\ remaining.lagTimeouts > 0 => ENABLED (Next /\ LeaderAsksToShrink)

\* The controller can fence a silent broker.
CanFence ==
  LET SilentBrokerIsFenced == Silent \cap controller'.fenced # {}
  IN Silent # {} /\ remaining.fences > 0 => ENABLED (Next /\ SilentBrokerIsFenced)

\* A stopped or fenced broker can return.
CanReturn ==
  LET ready == {r \in Replicas \ Up : IF running[r] THEN remaining.unfences > 0
                                      ELSE RestartWithinSession \/ r \in controller.fenced}
      BrokerReturns == ready \cap Up' # {}
  IN ready # {} => ENABLED (Next /\ BrokerReturns)

Progress == <>[]((CanServe => Serves) /\ CanShrink /\ CanFence /\ CanReturn)
=============================================================================
