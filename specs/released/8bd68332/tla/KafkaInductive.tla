--------------------------- MODULE KafkaInductive ---------------------------
(* Why KafkaReplication keeps committed records: the inductive invariant    *)
(* IndInv. Every initial state satisfies its lemmas, every step preserves   *)
(* them, and together they imply the invariants of KafkaReplication.        *)
(*                                                                          *)
(* "mc prove KafkaReplication" checks this in two cases: power never fails, *)
(* or there are fewer crashes and power failures than min ISR. Neither case *)
(* has a budget for records, lag timeouts, fences or unfences. The epochs   *)
(* and the lengths of the logs have no bound either. Preferred elections    *)
(* are on. KeepsStaleOffsets would break FollowerLeoOK, and                 *)
(* ForgetsExpansion would break IsrOK.                                      *)
EXTENDS KafkaReplication

CONSTANT Unlimited  \* a budget that never runs out

ASSUME MinIsr >= 1 /\ MaxPowerFailures \in Nat

FewerThanMinIsr == EffectiveMinIsr - 1

\* The configuration replaces Spend by SpendBudget, which only adds steps. A crash can also
\* use the budget for power failures, so that one budget covers any mix of the two.
Take(budget) ==
  IF remaining[budget] = Unlimited THEN UNCHANGED remaining
  ELSE remaining[budget] > 0 /\ remaining' = [remaining EXCEPT ![budget] = @ - 1]

SpendBudget(event) == Take(event) \/ (event = "crashes" /\ Take("powerFailures"))

Budget(max) == IF max = Unlimited THEN {Unlimited} ELSE 0..max

NatOrNone == Nat \cup {-1}

\* Every variable has a value of the expected form.
TypeOK ==
  /\ log \in [Replicas -> Seq(Nat)]
  /\ hw \in [Replicas -> Nat]
  /\ epochCache \in [Replicas -> SUBSET [epoch : Nat, start : Nat]]
  /\ metadata \in [Replicas -> [leader : Replicas \cup {None}, leaderEpoch : NatOrNone, partitionEpoch : NatOrNone]]
  /\ running \in [Replicas -> BOOLEAN]
  /\ followerLeo \in [Replicas -> [Replicas -> NatOrNone]]
  /\ isr \in [Replicas -> SUBSET Replicas]
  /\ maximalIsr \in [Replicas -> SUBSET Replicas]
  /\ alterPartition \in [Replicas -> {None} \cup [status : {"sent", "accepted", "rejected"},
        isr : SUBSET Replicas, joining : SUBSET Replicas, partitionEpoch : Nat]]
  /\ controller \in [leader : Replicas \cup {None}, leaderEpoch : Nat, partitionEpoch : Nat,
        isr : SUBSET Replicas, elr : SUBSET Replicas, lastLeader : SUBSET Replicas, fenced : SUBSET Replicas]
  /\ committed \in Seq(Nat)
  /\ remaining \in [records : Budget(MaxRecords), lagTimeouts : Budget(MaxLagTimeouts),
        fences : Budget(MaxFences), unfences : Budget(MaxUnfences),
        crashes : Budget(MaxCrashes), powerFailures : Budget(MaxPowerFailures)]

Epoch(r)       == metadata[r].leaderEpoch
Leaders        == {l \in Replicas : IsLeader(l)}
Current(l)     == Epoch(l) = controller.leaderEpoch
Same(a, b, n)  == Len(a) >= n /\ Len(b) >= n /\ \A i \in 1..n : a[i] = b[i]
Intact(r)      == running[r] \/ MaxPowerFailures = 0
Accepted(l)    == alterPartition[l] # None /\ alterPartition[l].status = "accepted"
Acceptable(l)  == InFlight(l) /\ alterPartition[l].partitionEpoch = controller.partitionEpoch
Electable      == controller.isr \cup controller.elr \cup (IF MaxPowerFailures = 0 THEN controller.lastLeader ELSE {})
Joins(m, l)    == Acceptable(l) /\ m \in alterPartition[l].isr
NotBehind(r, e) == Epoch(r) = -1 \/ Epoch(r) >= e

\* A candidate can become leader without a further check of its log. A replica that may have
\* lost records is not one, because its restart removes it from the ISR and the ELR.
Candidate(m) == Intact(m) /\ (m \in Electable \/ \E l \in Replicas : Joins(m, l))

-----------------------------------------------------------------------------
(* Bookkeeping                                                              *)

\* The leader is an unfenced ISR member, the ELR is used only below min ISR, and the last
\* known leader is recorded only while there is no leader.
ControllerOK ==
  /\ controller.leader # None => controller.leader \in controller.isr \ controller.fenced
  /\ controller.isr \cap controller.elr = {}
  /\ ~ElrEnabled \/ Cardinality(controller.isr) >= EffectiveMinIsr => controller.elr = {}
  /\ EffectiveMinIsr = 1 => Cardinality(controller.elr) <= 1
  /\ controller.lastLeader # {} => ElrEnabled /\ ElectLastLeader /\ controller.leader = None

\* No broker is ahead of the controller, and brokers in the same epoch name the same leader.
MetadataOK == \A r \in Replicas :
  /\ ~running[r] \/ Epoch(r) = -1 => metadata[r] = NoMetadata
  /\ Epoch(r) <= controller.leaderEpoch /\ metadata[r].partitionEpoch <= controller.partitionEpoch
  /\ IsLeader(r) <=> metadata[r].partitionEpoch >= 0
  /\ Current(r) => metadata[r].leader = controller.leader
  /\ \A s \in Replicas : Epoch(r) = Epoch(s) => metadata[r].leader = metadata[s].leader

\* A leader is in its own ISR, its maximal ISR includes its request, and its ISR equals the
\* controller's if their partition epochs are equal.
IsrOK == \A l \in Leaders :
  /\ l \in isr[l]
  /\ maximalIsr[l] = isr[l] \cup (IF alterPartition[l] = None THEN {} ELSE alterPartition[l].isr)
  /\ metadata[l].partitionEpoch = controller.partitionEpoch => Current(l) /\ isr[l] = controller.isr

\* The controller can accept a request only from the current leader, and that request names
\* every replica that it adds to the ISR.
RequestOK == \A l \in Replicas : alterPartition[l] # None =>
  LET request == alterPartition[l] IN
  /\ l \in request.isr /\ request.partitionEpoch <= controller.partitionEpoch
  /\ running[l] => /\ IsLeader(l) /\ request.partitionEpoch = metadata[l].partitionEpoch
                   /\ request.isr \subseteq isr[l] \/ isr[l] \subseteq request.isr
  /\ Acceptable(l) => /\ controller.leader = l /\ request.isr # controller.isr
                      /\ request.joining = request.isr \ controller.isr
  /\ Accepted(l) => request.partitionEpoch < controller.partitionEpoch
  /\ running[l] /\ Accepted(l) /\ request.partitionEpoch + 1 = controller.partitionEpoch =>
       Current(l) /\ request.isr = controller.isr

-----------------------------------------------------------------------------
(* KIP-101: an epoch and an offset identify a record and all before it.     *)

\* A replica's epoch cache gives the offset at which each epoch starts in its log.
CacheDescribesLog == \A r \in Replicas :
  /\ \A x \in epochCache[r] :
       /\ x.start <= Leo(r) /\ x.epoch <= controller.leaderEpoch /\ NotBehind(r, x.epoch)
       /\ x.start < Leo(r) => log[r][x.start + 1] = x.epoch
       /\ \A i \in 1..Leo(r) : i <= x.start <=> log[r][i] < x.epoch
       /\ \A y \in epochCache[r] : x.start = y.start => x = y
  /\ \A i \in 1..Leo(r) : \E x \in epochCache[r] : x.epoch = log[r][i]

\* Two replicas that know an epoch start it at the same offset, and have the same records
\* before that offset.
EpochsStartAlike == \A r, s \in Replicas : \A x \in epochCache[r], y \in epochCache[s] :
  x.epoch = y.epoch => x.start = y.start /\ Same(log[r], log[s], x.start)

Owns(l, e) == \A r \in Replicas \ {l} : \A x \in epochCache[r] : x.epoch = e =>
  /\ x.start < Leo(r)
  /\ \A i \in 1..Leo(r) : log[r][i] = e => i <= Leo(l) /\ log[l][i] = e

\* Only the leader of an epoch starts it, and that leader has every record of the epoch.
LeaderOwnsEpoch ==
  /\ \A l \in Leaders : Owns(l, Epoch(l)) /\ \E x \in epochCache[l] : x.epoch = Epoch(l)
  /\ \A l \in Replicas : l = controller.leader /\ Intact(l) => Owns(l, controller.leaderEpoch)

-----------------------------------------------------------------------------
(* What is committed stays on every replica that can be elected.            *)

\* r has every committed record, and so does any leader that could make r truncate.
Keeps(r) == HasCommitted(r) /\ \A l \in Replicas : CanFetch(r, l) => HasCommitted(l)

\* Every record below a replica's high watermark is committed.
HwIsCommitted == \A r \in Replicas : Same(log[r], committed, hw[r])

\* Every replica that can be elected keeps all committed records.
CandidatesKeep == \A m \in Replicas : Candidate(m) => Keeps(m)

\* More replicas keep the committed records than the remaining power failures can erase.
EnoughCopies == Cardinality({r \in Replicas : Keeps(r)}) > remaining.powerFailures

RestartsToCome == remaining.crashes + remaining.powerFailures + Cardinality({r \in Replicas : ~running[r]})

\* If power can fail, too few restarts remain to empty the ISR and the ELR, so the last
\* known leader is never elected. Each restart takes at most one replica out of them.
NoLastResort == ElectLastLeader /\ MaxPowerFailures > 0 =>
  MaxCrashes # Unlimited /\ RestartsToCome < EffectiveMinIsr /\ RestartsToCome < Cardinality(Electable)

\* Every committed record is below the current leader's high watermark or from an earlier
\* epoch, so a follower that meets both conditions of CanJoinIsr has it (KAFKA-7128).
JoinRuleSuffices == \A l \in Replicas : l = controller.leader /\ Intact(l) =>
  \A i \in 1..Len(committed) : i <= hw[l] \/ committed[i] < controller.leaderEpoch

\* No committed record has a later epoch than the controller's.
CommittedEpochs == \A i \in 1..Len(committed) : committed[i] <= controller.leaderEpoch

-----------------------------------------------------------------------------
(* The same holds for what any leader, even a deposed one, can still commit. *)

Quorum(l) == IF Accepted(l) /\ Cardinality(alterPartition[l].isr) >= EffectiveMinIsr THEN alterPartition[l].isr ELSE isr[l]
CanCommit(l, i) ==
  /\ Cardinality(Quorum(l)) >= EffectiveMinIsr
  /\ Current(l) \/ \A f \in Quorum(l) \ {l} : followerLeo[l][f] >= i \/ CanFetch(f, l)
Holds(m, l, i) == Same(log[m], log[l], i) /\ NotBehind(m, Epoch(l))

\* A reported offset is within the leader's log, and a candidate that reported it to the
\* current leader has the leader's records up to that offset.
FollowerLeoOK == \A l \in Leaders, f \in Replicas :
  /\ followerLeo[l][f] <= Leo(l)
  /\ followerLeo[l][f] >= 0 => NotBehind(f, Epoch(l))
  /\ followerLeo[l][f] >= 0 /\ Current(l) /\ Candidate(f) => Same(log[f], log[l], followerLeo[l][f])

\* If a leader can still commit an offset, then each candidate has that record, or the
\* leader must wait for the candidate first.
CandidatesHoldCommittable == \A l \in Leaders : \A i \in 1..Leo(l) + 1 : CanCommit(l, i) =>
  \A m \in Replicas \ {l} : Candidate(m) =>
     \/ Holds(m, l, i)
     \/ m \in Quorum(l) /\ followerLeo[l][m] < i
     \/ m \notin Electable /\ Joins(m, l)

\* Whatever a leader can still commit is on every later leader, and agrees with the
\* committed records.
LaterLeadersHoldCommittable == \A l \in Leaders : \A i \in 1..Leo(l) + 1 : CanCommit(l, i) =>
  /\ \A k \in Leaders : Epoch(k) > Epoch(l) => Same(log[k], log[l], i)
  /\ Same(log[l], committed, Min({i, Len(committed)}))

\* Only a power failure makes a reported offset false, and each one affects one follower.
FewFalseReports == \A l \in Leaders : \A i \in 1..Leo(l) : Current(l) \/ CanCommit(l, i) =>
  Cardinality({f \in Replicas \ {l} : followerLeo[l][f] >= i /\ ~Same(log[f], log[l], i)})
    + remaining.powerFailures <= MaxPowerFailures

-----------------------------------------------------------------------------
IndInv ==
  /\ TypeOK /\ ControllerOK /\ MetadataOK /\ IsrOK /\ RequestOK
  /\ CacheDescribesLog /\ EpochsStartAlike /\ LeaderOwnsEpoch
  /\ HwIsCommitted /\ CandidatesKeep /\ EnoughCopies /\ NoLastResort /\ JoinRuleSuffices /\ CommittedEpochs
  /\ FollowerLeoOK /\ CandidatesHoldCommittable /\ LaterLeadersHoldCommittable /\ FewFalseReports
=============================================================================
