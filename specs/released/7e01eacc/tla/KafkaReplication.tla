-------------------------- MODULE KafkaReplication --------------------------
(* Replication of one Kafka partition, as in Kafka 4 with KRaft.            *)
(*                                                                          *)
(* Two constants undo two fixes, so that a checker can show why they exist: *)
(* EpochTruncation (KIP-101) and ElrEnabled (KIP-966). The invariants are   *)
(* at the end. Read the variables, then Produce and Fetch, then the rest.   *)
(*                                                                          *)
(* The module omits unclean elections, the last known leader, controlled    *)
(* shutdown, reassignment and retention. It also omits two unfixed Kafka    *)
(* bugs that lose data. See BecomeLeader and ApplyMetadata.                 *)
EXTENDS Integers, Sequences, FiniteSets, TLC

CONSTANTS
  EpochTruncation,      \* TRUE: followers truncate by leader epoch; FALSE: to their high watermark
  ElrEnabled,           \* TRUE: the controller tracks eligible leader replicas (ELR)
  Replicas,             \* the brokers that host the partition
  MinIsr,               \* min.insync.replicas
  RestartWithinSession, \* TRUE: a broker can restart before the controller fences it
  MaxRecords, MaxLagTimeouts, MaxFences, MaxUnfences, MaxCrashes, MaxPowerFailures,
  None

VARIABLES
  \* Each replica r:
  log,            \* log[r] has the leader epoch of each record; its length is the LEO
  hw,             \* hw[r] is the high watermark
  epochCache,     \* epochCache[r] is a set of [epoch, start] entries
  metadata,       \* metadata[r] is the leader and the epochs that r knows; it can be stale
  running,        \* running[r] is FALSE after a crash or power failure
  \* Each replica l that believes it is the leader:
  followerLeo,    \* followerLeo[l][f] is f's last fetch offset, or -1
  isr,            \* isr[l] is the ISR that the controller last confirmed
  maximalIsr,     \* maximalIsr[l] also has the follower that l has asked to add
  alterPartition, \* alterPartition[l] is the pending AlterPartition request, or None
  \* The controller:
  controller,     \* [leader, leaderEpoch, partitionEpoch, isr, elr, fenced]
  \* Not part of Kafka:
  committed,      \* every record that has been below a leader's high watermark
  remaining       \* how often each bounded event can still occur

replicaVars == <<log, hw, epochCache>>
isrVars     == <<isr, maximalIsr, alterPartition>>
vars        == <<replicaVars, metadata, running, followerLeo, isrVars, controller, committed, remaining>>

Min(S) == CHOOSE x \in S : \A y \in S : x <= y
Max(S) == CHOOSE x \in S : \A y \in S : x >= y

Spend(event) == remaining[event] > 0 /\ remaining' = [remaining EXCEPT ![event] = @ - 1]

Leo(r)        == Len(log[r])
IsLeader(r)   == metadata[r].leader = r  \* also true of a deposed leader that has not heard yet
NoMetadata    == [leader |-> None, leaderEpoch |-> -1, partitionEpoch |-> -1]
NoFollowerLeo == [f \in Replicas |-> -1]

\* Only a leader tracks the partition epoch.
MetadataFor(r, c) == [leader |-> c.leader, leaderEpoch |-> c.leaderEpoch,
                      partitionEpoch |-> IF c.leader = r THEN c.partitionEpoch ELSE -1]

-----------------------------------------------------------------------------
(* The leader epoch cache (KIP-101)                                         *)

\* The largest epoch up to e that r knows, and the offset at which it ends in r's log.
EndOfEpoch(r, e) ==
  LET older == {x \in epochCache[r] : x.epoch <= e}
      newer == epochCache[r] \ older
  IN [epoch |-> IF older = {} THEN e ELSE Max({x.epoch : x \in older}),
      end   |-> Min({x.start : x \in newer} \cup {Leo(r)})]

LastEpoch(r) == Max({x.epoch : x \in epochCache[r]})

\* r's cache after epoch e starts at its LEO. The new entry replaces conflicting ones.
CacheWith(r, e) ==
  IF epochCache[r] # {} /\ LastEpoch(r) = e THEN epochCache[r]
  ELSE {x \in epochCache[r] : x.epoch < e /\ x.start < Leo(r)} \cup {[epoch |-> e, start |-> Leo(r)]}

CacheBelow(r, offset) == {x \in epochCache[r] : x.start < offset}

-----------------------------------------------------------------------------
(* Truncation. The two modes differ only in these four definitions.         *)

\* Before KIP-101, there is no epoch cache.
Cached(entries) == IF EpochTruncation THEN entries ELSE {}

\* Before KIP-101, a new follower keeps only the records below its own high watermark.
\* That watermark lags the leader's, so the follower can delete committed records.
KeptByNewFollower(f) == IF EpochTruncation THEN Leo(f) ELSE hw[f]

\* With leader epochs, the leader checks whether the follower's last epoch is in its own
\* log and is no shorter there. Without them, it can only compare the LEOs.
Diverges(f, l) ==
  IF EpochTruncation
  THEN /\ epochCache[f] # {}
       /\ LET leaders == EndOfEpoch(l, LastEpoch(f))
          IN leaders.epoch < LastEpoch(f) \/ leaders.end < Leo(f)
  ELSE Leo(f) > Leo(l)

\* The follower truncates to the end of the last epoch that both logs share (KIP-279).
\* If it lacks the leader's epoch, it falls back to an older one and fetches again.
KeptAfterDivergence(f, l) ==
  IF EpochTruncation
  THEN LET leaders == EndOfEpoch(l, LastEpoch(f))
           own     == EndOfEpoch(f, leaders.epoch)
       IN IF own.epoch = leaders.epoch THEN Min({own.end, leaders.end}) ELSE own.end
  ELSE Leo(l)

TruncateTo(r, offset) ==
  /\ log' = [log EXCEPT ![r] = SubSeq(@, 1, offset)]
  /\ hw' = [hw EXCEPT ![r] = Min({@, offset})]

-----------------------------------------------------------------------------
(* The high watermark                                                       *)

\* The values that l's high watermark can have after a step. The primes make the rule
\* see the rest of that step. Kafka can stop short of the maximum, because it also
\* waits for followers outside the ISR that have nearly caught up.
\*
\* The leader waits for the MAXIMAL ISR. The controller can accept an expansion, and then
\* elect the new member, before the leader gets the response. A record committed
\* without that member would be lost.
\*
\* The watermark stays while the ISR is below MinIsr. So a replica that leaves such an
\* ISR keeps every committed record, and that makes the ELR safe.
NextHw(l) ==
  LET replicated == Min({Len(log'[l])} \cup {followerLeo'[l][f] : f \in maximalIsr'[l] \ {l}})
  IN IF Cardinality(isr'[l]) < MinIsr THEN {hw[l]} ELSE hw[l]..Max({hw[l], replicated})

RecordCommit(l) == committed' = committed \o SubSeq(log'[l], Len(committed) + 1, hw'[l])

AdvanceHw(l) == /\ \E h \in NextHw(l) : hw' = [hw EXCEPT ![l] = h]
                /\ RecordCommit(l)

-----------------------------------------------------------------------------
(* The leader's ISR changes (KIP-497)                                       *)

ProposeIsr(l, newIsr) ==
  /\ alterPartition[l] = None
  /\ alterPartition' = [alterPartition EXCEPT ![l] =
       [status |-> "sent", isr |-> newIsr, joining |-> newIsr \ isr[l],
        partitionEpoch |-> metadata[l].partitionEpoch]]
  /\ maximalIsr' = [maximalIsr EXCEPT ![l] = isr[l] \cup newIsr]
  /\ UNCHANGED isr

AdoptIsr(r, members) ==
  /\ isr' = [isr EXCEPT ![r] = members]
  /\ maximalIsr' = [maximalIsr EXCEPT ![r] = members]

ClearRequest(r) == alterPartition' = [alterPartition EXCEPT ![r] = None]

\* A new leader's high watermark can lag what its predecessor committed. So a follower
\* must also reach the start of the leader's epoch before it joins (KAFKA-7128).
CanJoinIsr(f, l) ==
  /\ f \notin isr[l] \cup controller.fenced
  /\ Leo(f) >= hw[l]
  /\ Leo(f) >= Len(SelectSeq(log[l], LAMBDA e : e < metadata[l].leaderEpoch))

\* There is no clock, so any followers can exceed replica.lag.time.max.ms at any time.
ProposeShrink(l, lagging) ==
  /\ IsLeader(l) /\ lagging # {} /\ lagging \subseteq isr[l] \ {l}
  /\ Spend("lagTimeouts")
  /\ ProposeIsr(l, isr[l] \ lagging)
  /\ UNCHANGED <<replicaVars, metadata, running, followerLeo, controller, committed>>

ReceiveAcceptance(l) ==
  /\ IsLeader(l) /\ alterPartition[l] # None /\ alterPartition[l].status = "accepted"
  /\ AdoptIsr(l, alterPartition[l].isr) /\ ClearRequest(l)
  /\ metadata' = [metadata EXCEPT ![l].partitionEpoch = @ + 1]
  /\ UNCHANGED <<log, epochCache, followerLeo, controller, running, remaining>>
  /\ AdvanceHw(l)

ReceiveRejection(l) ==
  /\ IsLeader(l) /\ alterPartition[l] # None /\ alterPartition[l].status = "rejected"
  /\ AdoptIsr(l, isr[l]) /\ ClearRequest(l)
  /\ UNCHANGED <<replicaVars, metadata, followerLeo, controller, running, committed, remaining>>

-----------------------------------------------------------------------------
(* Replication                                                              *)

AppendRecord(r, e) ==
  /\ log' = [log EXCEPT ![r] = Append(@, e)]
  /\ epochCache' = [epochCache EXCEPT ![r] = Cached(CacheWith(r, e))]

Produce(l) ==
  /\ IsLeader(l) /\ Spend("records")
  /\ AppendRecord(l, metadata[l].leaderEpoch)
  /\ UNCHANGED <<metadata, running, followerLeo, isrVars, controller>>
  /\ AdvanceHw(l)

\* The leader rejects a fetch from another leader epoch (KIP-320).
CanFetch(f, l) ==
  f # l /\ IsLeader(l) /\ metadata[f].leader = l /\ metadata[f].leaderEpoch = metadata[l].leaderEpoch

\* The fetch offset tells the leader the follower's LEO. The response has the next record,
\* if any, and the old or new high watermark. A response that does not arrive before the
\* follower's next crash or leader change has no effect.
Fetch(f, l, delivered) ==
  /\ CanFetch(f, l) /\ ~Diverges(f, l)
  /\ followerLeo' = [followerLeo EXCEPT ![l][f] = Leo(f)]
  /\ \/ CanJoinIsr(f, l) /\ ProposeIsr(l, isr[l] \cup {f})
     \/ UNCHANGED isrVars
  /\ IF delivered /\ Leo(f) < Leo(l) THEN AppendRecord(f, log[l][Leo(f) + 1])
                                     ELSE UNCHANGED <<log, epochCache>>
  /\ \E h \in NextHw(l) : \E sent \in {hw[l], h} :
       hw' = [hw EXCEPT ![l] = h, ![f] = IF delivered THEN Min({sent, Len(log'[f])}) ELSE @]
  /\ RecordCommit(l)
  /\ UNCHANGED <<metadata, controller, running, remaining>>

\* The leader does not count a fetch from a divergent log as progress.
FetchAndTruncate(f, l) ==
  /\ CanFetch(f, l) /\ Diverges(f, l)
  /\ TruncateTo(f, KeptAfterDivergence(f, l))
  /\ epochCache' = [epochCache EXCEPT ![f] = CacheBelow(f, KeptAfterDivergence(f, l))]
  /\ UNCHANGED <<metadata, followerLeo, isrVars, controller, running, committed, remaining>>

\* Kafka 4 omits the reset if l was already leader, and can then trust stale offsets.
BecomeLeader(l) ==
  /\ IF metadata[l].leaderEpoch = controller.leaderEpoch
     THEN UNCHANGED <<epochCache, followerLeo>>
     ELSE /\ epochCache' = [epochCache EXCEPT ![l] = Cached(CacheWith(l, controller.leaderEpoch))]
          /\ followerLeo' = [followerLeo EXCEPT ![l] = NoFollowerLeo]
  /\ AdoptIsr(l, controller.isr)
  /\ UNCHANGED log
  /\ AdvanceHw(l)

BecomeFollower(f) ==
  /\ TruncateTo(f, IF controller.leader = None THEN Leo(f) ELSE KeptByNewFollower(f))
  /\ followerLeo' = [followerLeo EXCEPT ![f] = NoFollowerLeo]
  /\ AdoptIsr(f, {})
  /\ UNCHANGED <<epochCache, committed>>

\* A broker applies the controller's latest state, at any time after it changed.
\* The controller will reject any pending request, because its partition epoch is old.
\* Kafka 4 also reapplies an equal partition epoch, and so forgets a valid request.
ApplyMetadata(r) ==
  /\ running[r] /\ metadata[r] # MetadataFor(r, controller)
  /\ metadata' = [metadata EXCEPT ![r] = MetadataFor(r, controller)]
  /\ ClearRequest(r)
  /\ IF controller.leader = r THEN BecomeLeader(r) ELSE BecomeFollower(r)
  /\ UNCHANGED <<controller, running, remaining>>

-----------------------------------------------------------------------------
(* The controller. These operators map a controller state c to its successors. *)

\* Without the ELR, the last member stays in the ISR, even if it has lost records.
\* With it, replicas that leave an ISR below MinIsr stay eligible, unless they are unclean.
WithIsr(c, newIsr, unclean) ==
  IF ~ElrEnabled THEN [c EXCEPT !.isr = IF newIsr = {} THEN @ ELSE newIsr]
  ELSE [c EXCEPT !.isr = newIsr,
                 !.elr = IF Cardinality(newIsr) >= MinIsr THEN {}
                         ELSE (c.isr \cup c.elr) \ (newIsr \cup unclean)]

Elections(c) ==
  LET candidates == (IF c.isr # {} THEN c.isr ELSE c.elr) \ c.fenced
  IN IF c.leader \in c.isr \ c.fenced THEN {c}
     ELSE IF candidates = {} THEN {[c EXCEPT !.leader = None]}
     ELSE {[c EXCEPT !.leader = r, !.isr = @ \cup {r}, !.elr = @ \ {r}] : r \in candidates}

UpdatePartition(c, newIsr, unclean) ==
  {[d EXCEPT !.leaderEpoch    = IF d.leader = c.leader THEN @ ELSE @ + 1,
             !.partitionEpoch = IF d = c THEN @ ELSE @ + 1] : d \in Elections(WithIsr(c, newIsr, unclean))}

Fenced(c, r, unclean) == UpdatePartition([c EXCEPT !.fenced = @ \cup {r}], c.isr \ {r}, unclean)
Unfenced(c, r)        == UpdatePartition([c EXCEPT !.fenced = @ \ {r}], c.isr, {})

\* A session can expire even though the broker is running.
Fence(r) ==
  /\ r \notin controller.fenced /\ Spend("fences")
  /\ controller' \in Fenced(controller, r, {})
  /\ UNCHANGED <<replicaVars, metadata, running, followerLeo, isrVars, committed>>

Unfence(r) ==
  /\ r \in controller.fenced /\ running[r] /\ Spend("unfences")
  /\ controller' \in Unfenced(controller, r)
  /\ UNCHANGED <<replicaVars, metadata, running, followerLeo, isrVars, committed>>

InFlight(l) == alterPartition[l] # None /\ alterPartition[l].status = "sent"

AcceptAlterPartition(l) ==
  /\ InFlight(l)
  /\ alterPartition[l].partitionEpoch = controller.partitionEpoch
  /\ alterPartition[l].isr \cap controller.fenced = {}  \* KIP-841
  /\ controller' \in UpdatePartition(controller, alterPartition[l].isr, {})
  /\ alterPartition' = [alterPartition EXCEPT ![l].status = "accepted"]
  /\ UNCHANGED <<replicaVars, metadata, followerLeo, isr, maximalIsr, running, committed, remaining>>

\* Safety must not depend on why a request fails, so the controller can reject any request.
RejectAlterPartition(l) ==
  /\ InFlight(l)
  /\ alterPartition' = [alterPartition EXCEPT ![l].status = "rejected"]
  /\ UNCHANGED <<replicaVars, metadata, followerLeo, isr, maximalIsr, controller,
                 running, committed, remaining>>

-----------------------------------------------------------------------------
(* Faults                                                                   *)

\* Only the first `kept` records survive. A request in flight still reaches the controller.
Stop(r, kept) ==
  /\ running[r] /\ running' = [running EXCEPT ![r] = FALSE]
  /\ TruncateTo(r, kept)
  /\ epochCache' = [epochCache EXCEPT ![r] = CacheBelow(r, kept)]
  /\ metadata' = [metadata EXCEPT ![r] = NoMetadata]
  /\ followerLeo' = [followerLeo EXCEPT ![r] = NoFollowerLeo]
  /\ AdoptIsr(r, {})
  /\ UNCHANGED <<alterPartition, controller, committed>>

Crash(r) == Spend("crashes") /\ Stop(r, Leo(r))

\* Kafka commits records without flushing them, so a power failure can lose any suffix.
PowerFailure(r) == Spend("powerFailures") /\ \E kept \in 0..Leo(r) : Stop(r, kept)

\* The broker gets a new broker epoch, which invalidates its own request and any request
\* to add it to the ISR (KIP-903). With the ELR, it also stops being eligible to lead.
Restart(r) ==
  /\ ~running[r] /\ (r \notin controller.fenced => RestartWithinSession)
  /\ running' = [running EXCEPT ![r] = TRUE]
  /\ alterPartition' = [l \in Replicas |->
       IF l = r THEN None
       ELSE IF InFlight(l) /\ r \in alterPartition[l].joining
            THEN [alterPartition[l] EXCEPT !.status = "rejected"]
            ELSE alterPartition[l]]
  /\ \E c \in (IF ElrEnabled THEN Fenced(controller, r, {r}) ELSE {controller}) :
       controller' \in Unfenced(c, r)
  /\ UNCHANGED <<replicaVars, metadata, followerLeo, isr, maximalIsr, committed, remaining>>

-----------------------------------------------------------------------------
Init == \E l \in Replicas :
  /\ controller = [leader |-> l, leaderEpoch |-> 0, partitionEpoch |-> 0,
                   isr |-> Replicas, elr |-> {}, fenced |-> {}]
  /\ log = [r \in Replicas |-> <<>>]
  /\ hw = [r \in Replicas |-> 0]
  /\ epochCache = [r \in Replicas |-> IF r = l THEN Cached({[epoch |-> 0, start |-> 0]}) ELSE {}]
  /\ metadata = [r \in Replicas |-> MetadataFor(r, controller)]
  /\ followerLeo = [r \in Replicas |-> NoFollowerLeo]
  /\ isr = [r \in Replicas |-> IF r = l THEN Replicas ELSE {}]
  /\ maximalIsr = isr
  /\ alterPartition = [r \in Replicas |-> None]
  /\ running = [r \in Replicas |-> TRUE]
  /\ committed = <<>>
  /\ remaining = [records |-> MaxRecords, lagTimeouts |-> MaxLagTimeouts, fences |-> MaxFences,
                  unfences |-> MaxUnfences, crashes |-> MaxCrashes, powerFailures |-> MaxPowerFailures]

Next == \E r \in Replicas :
  \/ Produce(r)
  \/ \E l \in Replicas, delivered \in BOOLEAN : Fetch(r, l, delivered)
  \/ \E l \in Replicas : FetchAndTruncate(r, l)
  \/ ApplyMetadata(r)
  \/ \E lagging \in SUBSET Replicas : ProposeShrink(r, lagging)
  \/ AcceptAlterPartition(r) \/ ReceiveAcceptance(r)
  \/ RejectAlterPartition(r) \/ ReceiveRejection(r)
  \/ Fence(r) \/ Unfence(r)
  \/ Crash(r) \/ PowerFailure(r) \/ Restart(r)

Spec == Init /\ [][Next]_vars

Symmetry == Permutations(Replicas)

-----------------------------------------------------------------------------
(* Invariants                                                               *)

HasCommitted(r) == Leo(r) >= Len(committed) /\ SubSeq(log[r], 1, Len(committed)) = committed

\* Committed offsets are never lost: some replica has them all, and so does the current
\* leader. This needs EpochTruncation. With ElrEnabled, it survives MinIsr - 1 power failures.
CommittedNeverLost ==
  /\ \E r \in Replicas : HasCommitted(r)
  /\ \A l \in Replicas : IsLeader(l) /\ metadata[l].leaderEpoch = controller.leaderEpoch => HasCommitted(l)

\* The high watermark never exceeds the LEO of any ISR member. This needs EpochTruncation,
\* and it is FALSE after a power failure, even with the ELR: a broker that has lost
\* unflushed records stays in the ISR until the controller notices.
HwWithinIsr == \A r \in Replicas, member \in controller.isr : hw[r] <= Leo(member)

\* What the ELR guarantees instead: such a broker is out of the ISR by the time it runs again.
HwWithinRunningIsr == \A r \in Replicas, member \in controller.isr : running[member] => hw[r] <= Leo(member)
=============================================================================
