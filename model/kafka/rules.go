package kafka

import (
	"slices"

	"mc/model"
)

type rule = model.Rule[State]

// broker is an argument that is one of the brokers.
func (p *Protocol) broker(param string) model.Param {
	return model.Param{Name: param, Show: func(v uint8) string { return name(int(v)) }, Values: model.Range(0, p.Brokers-1)}
}

// brokers is an argument that is some of the brokers: "b2", "b2+b3".
func (p *Protocol) brokers(param string) model.Param {
	return model.Param{Name: param, Show: func(v uint8) string { return Set(v).joined("+") }, Values: model.Range(1, int(p.all))}
}

// number is an argument that is a number from first to last.
func number(param string, first, last int) model.Param {
	return model.Param{Name: param, Values: model.Range(first, last)}
}

var acksParam = model.Param{Name: "acks", Values: model.Range(0, int(AcksNone)), Show: func(v uint8) string {
	return [...]string{"all", "1", "0"}[min(v, AcksNone)]
}}

// rules are the model's rules, the same list in every generation: one that a
// variant does not have is never enabled there, so that a schedule can be
// carried from one generation to another.
func (p *Protocol) rules() (list []rule) {
	for _, drafts := range [][]draft{
		p.replicationRules(), p.isrRules(), p.controllerRules(), p.reassignmentRules(), p.machineRules(), p.fileRules(),
		p.clientRules(),
	} {
		for _, d := range drafts {
			d.Tell = p.told(d.Name, d.Tell)
			list = append(list, d.rule)
		}
	}
	return list
}

// draft is a rule that is being written down.
type draft struct{ rule }

func r(name, ref, doc string, expand func(*State, *steps), tell tell, params ...model.Param) draft {
	return draft{rule{Name: name, Ref: ref, Doc: doc, Expand: expand, Tell: tell, Params: params}}
}

// needs spares a run that never enables the rule the question in every state.
// (The rule's own guard says no as well.)
func (d draft) needs(enabled bool) draft {
	d.Absent = !enabled
	return d
}

// of is needs for the budget that the rule draws on: whether it has one, or more.
func (d draft) of(some bool) draft {
	d.Spent = !d.Absent && !some
	d.Absent = d.Absent || !some
	return d
}

// elects marks a rule that may choose a leader: where any that may lead is chosen, who
// that is is its last argument.
func (d draft) elects(p *Protocol) draft {
	if p.AnyLeader {
		d.Params = append(slices.Clone(d.Params), model.Param{Name: Elected, Values: model.Range(0, p.Brokers),
			Show: func(v uint8) string { return Node(v).String() }})
	}
	return d
}

// Elected is the last argument of a step that may choose a leader, with next_leader: any;
// it is nobody if none was chosen.
const Elected = "elected"

// step begins a step of a rule that may choose a leader.
func (p *Protocol) step(out *steps, args ...uint8) *State {
	if !p.AnyLeader {
		return out.Step(args...)
	}
	return stepElecting(out, Nobody, args)
}

func stepElecting(out *steps, next Node, args []uint8) *State {
	var all model.Args
	n := copy(all[:], args)
	all[n] = uint8(next)
	return out.Step(all[:n+1]...)
}

// fault marks a rule as one that nobody asked for.
func (d draft) fault() draft {
	d.Fault = true
	return d
}

// counterpart gives the rule that is the same event in another era.
func (d draft) counterpart(other string) draft {
	d.Counterpart = other
	return d
}

func (p *Protocol) replicationRules() []draft {
	leader, follower := p.broker("leader"), p.broker("follower")
	return []draft{
		r("Produce", "", "A broker that acts as leader appends a record from a producer.",
			p.produce, p.tellProduce, leader, acksParam).needs(p.records > 0),
		r("EndMoves", "KAFKA-2477", "A leader finishes a two-step append: the record is already written, and now the log end offset advances.",
			p.endMoves, p.tellEndMoves, leader).needs(p.records > 0 && p.ReadsBeyondEnd),
		r("Fetch", "", "A follower sends a Fetch request, and the leader records the follower's fetch offset.",
			p.fetch, p.tellFetch, follower),
		r("FetchEarly", "KAFKA-7104", "A follower sends a Fetch request. The leader builds the response before it updates its high watermark, so the "+
			"follower receives the old high watermark.",
			p.fetchEarly, p.tellFetch, follower).needs(p.ReplyHW == ReplyEither),
		r("FetchWaits", "", "The leader responds to a fetch that was waiting for new records.",
			p.fetchWaits, p.tellFetchWaits, follower).needs(p.FetchWaits),
		r("Respond", "", "A follower processes a response from its leader.",
			p.respond, p.tellRespond, follower),
		r("Lookup", "KIP-101", "A follower sends OffsetsForLeaderEpoch for its last epoch and truncates its log to match the leader.",
			p.lookup, p.tellLookup, follower).needs(p.Truncation == EpochOffset || p.Truncation == EpochPair),
		r("PartitionFails", "KIP-461", "A follower's fetcher thread hits an error on the partition that mc models.",
			p.partitionFails, p.tellFailure, follower).fault().needs(p.failureBudget.some()),
		r("OtherFails", "KAFKA-8346", "A follower's fetcher thread dies from an error on another partition.",
			p.otherFails, p.tellFailure, follower).fault().needs(p.failureBudget.some() && p.ThreadDiesWithPartition),
		r("OtherLeaves", "KAFKA-5758", "A reassignment moves an unrelated partition off a follower. The follower's Fetch requests include that "+
			"partition until the follower learns of the reassignment. The leader fails each of those requests entirely, so the follower stops replicating its other partitions too.",
			p.otherLeaves, p.tellOther("another partition is moved off %s", "%s does not know that it no longer hosts "+
				"another partition. Its Fetch requests to %s still include that partition and fail."), follower).fault().needs(p.starves()),
		r("OtherStopped", "KAFKA-5758", "A follower learns that an unrelated partition was reassigned to another broker, and stops fetching that partition.",
			p.otherStopped, p.tellOther("%s stops fetching another partition", "%s learns that it no longer hosts another partition "+
				"and drops it from Fetch requests to %s."), follower, leader).needs(p.starves()),
		r("AskLatest", "", "After OFFSET_OUT_OF_RANGE, a follower requests the leader's log end offset. If the follower's log is "+
			"longer than the leader's, the follower truncates to that offset.",
			p.askLatest, p.tellAskLatest, follower).needs(p.asksRange),
		r("AskEarliest", "", "After OFFSET_OUT_OF_RANGE, a follower requests the leader's log start offset. If the follower's whole log is "+
			"below that offset, the follower deletes its log and resumes fetching at that offset.",
			p.askEarliest, p.tellAskEarliest, follower).needs(p.asksRange),
		r("AskEarliestLocal", "KIP-405", "A follower needs records that have moved to remote storage. The follower deletes its log and resumes fetching "+
			"at the first offset that is still on the leader's disk.",
			p.askEarliestLocal, p.tellAskEarliestLocal, follower).needs(p.Tiered),
		r("DeleteRecords", "KIP-107", "A client deletes the beginning of a leader's log, up to the high watermark.",
			p.deleteRecords, p.tellStart, leader, number("to", 1, int(p.records))).needs(p.deleteBudget.some() && p.LogStartReplicated),
		r("Retain", "KAFKA-5634", "Time-based or size-based retention deletes a broker's oldest records.",
			p.retain, p.tellStart, p.broker("broker"), number("to", 1, int(p.records))).needs(!p.Tiered && p.retentionBudget.some()),
		r("Copy", "KIP-405", "A leader copies a segment to remote storage. The segment contains only records below the high watermark.",
			p.copySegment, p.tellCopy, leader, number("to", 1, int(p.records))).needs(p.Tiered),
		r("RetainLocal", "KIP-405", "A broker deletes the local copies of old records that it believes are in remote storage.",
			p.retainLocal, p.tellRetainLocal, p.broker("broker"), number("to", 1, int(p.records))).needs(p.Tiered && p.retentionBudget.some()),
		r("RetainRemote", "KIP-405", "A leader deletes the oldest records from remote storage and advances its log start offset.",
			p.retainRemote, p.tellRetainRemote, leader, number("to", 1, int(p.records))).needs(p.Tiered && p.retentionBudget.some()),
		r("Learn", "", "A broker applies the latest metadata from the controller.",
			p.learn, p.tellLearn, p.broker("broker")),
		r("LearnOlder", "", "A broker that is several metadata updates behind applies some of those updates, but not yet the latest one.",
			p.learnOlder, p.tellLearn, p.broker("broker"), number("version", 0, maxVersions-1)).needs(p.AnyNewer),
	}
}

func (p *Protocol) isrRules() []draft {
	lags, byLeader, byController := p.lagBudget.some(), p.IsrUpdate == ZkCas, p.IsrUpdate == AlterPartition
	leader, follower, lagging := p.broker("leader"), p.broker("follower"), p.brokers("followers")
	return []draft{
		r("Shrink", "", "A leader removes lagging followers from the ISR by writing to ZooKeeper.",
			p.shrink, p.tellShrink, leader, lagging).counterpart("ProposeShrink").needs(byLeader).of(lags),
		r("ShrinkUnheard", "KAFKA-1382", "A leader writes a smaller ISR to ZooKeeper, but the response is lost. The leader retries the write, and "+
			"ZooKeeper rejects the retry.",
			p.shrinkUnheard, p.tellShrinkUnheard, leader, lagging).fault().needs(byLeader && p.CasRetrySeesOwnWrite && p.lostBudget.some()).of(lags),
		r("ProposeShrink", "KIP-497", "A leader sends AlterPartition to remove lagging followers from the ISR.",
			p.proposeShrink, p.tellShrink, leader, lagging).counterpart("Shrink").needs(byController).of(lags),
		r("LagTimeout", "KAFKA-4485", "A follower outside the ISR lags for longer than replica.lag.time.max.ms. The leader stops counting that "+
			"follower as caught up, so the follower can no longer delay commits.",
			p.lagQuietly, p.tellLagTimeout, leader, follower).fault().needs(p.HWWaitsForCaughtUp).of(lags),
		r("SendExpand", "KAFKA-15221", "A leader sends AlterPartition to add a follower to the ISR. The leader decided to add the follower in an earlier step.",
			p.sendExpand, p.tellSendExpand, leader).needs(byController && p.SplitExpand),
		r("AlterPartition", "KIP-497", "The controller accepts or rejects an AlterPartition request.",
			p.alterPartition, p.tellAlterPartition, leader).elects(p).needs(byController),
		r("LateAlterPartition", "KIP-497", "The controller processes an AlterPartition request from a broker that has since stopped.",
			p.lateAlterPartition, p.tellLateAlterPartition).elects(p).
			needs(byController && !p.OneRequest && p.loses()),
		r("AlterPartitionAnswer", "KIP-497", "A leader receives the AlterPartition response.",
			p.alterPartitionAnswer, p.tellAnswer, leader).needs(byController),
		r("LoseAnswer", "", "An AlterPartition request or its response is lost.",
			p.loseAnswer, p.tellLoseAnswer, leader).fault().needs(byController && p.lostBudget.some()),
		r("Resend", "KAFKA-15353", "A leader resends its AlterPartition request.",
			p.resend, p.tellResend, leader).needs(byController && p.lostBudget.some()),
		r("RetriableError", "KAFKA-14010", "An AlterPartition request fails with a retriable error, but the leader does not retry it.",
			p.retriableError, p.tellError, leader).fault().
			needs(byController && p.OnError != ErrorRetries && p.errorBudget.some()),
		r("StaleController", "KAFKA-14154", "A deposed controller wrongly rejects an AlterPartition request with FENCED_LEADER_EPOCH.",
			p.staleController, p.tellStaleController, leader).fault().needs(byController && !p.SingleController),
	}
}

func (p *Protocol) controllerRules() []draft {
	b := p.broker("broker")
	returns := p.RestartInSteps && (p.stops() || p.halts()) // a broker that is back is unfenced without a budget
	return []draft{
		r("Fence", "", "A broker's session expires. The controller fences the broker and updates the ISR and the leader.",
			p.fence,
			decision("%s's session expires", "The controller receives no heartbeats from %s and fences it."), b).elects(p).
			fault().of(p.fenceBudget.some()),
		r("FenceTogether", "KAFKA-13173", "The sessions of two brokers expire at the same time.",
			p.fenceTogether, p.tellFenceTogether, b, p.broker("other")).elects(p).
			fault().needs(p.fenceBudget.limit >= 2 && !p.FenceOneAtATime),
		r("Unfence", "", "A fenced broker resumes heartbeats, and the controller unfences it.",
			p.unfence, decision("%s is unfenced", "The controller receives heartbeats from %s again and unfences it."), b).elects(p).
			needs(p.fenceBudget.some() || returns).of(p.unfenceBudget.some() || returns),
		r("Elect", "", "The controller elects a new leader although no broker has failed.",
			p.elect, decision("%s is elected", "The controller moves leadership to %s."), b).
			needs(p.electBudget.some() && p.maxLeaderEpoch > 0),
		r("ElectUnclean", "KIP-460", "An operator requests an unclean election for a partition that has no leader.",
			p.electUnclean, tellElectUnclean).elects(p).fault().needs(p.adminBudget.some()),
		r("Depose", "KAFKA-6082", "A controller chooses the next leader but is replaced before it writes that choice to ZooKeeper.",
			p.depose, decision("the controller fails over while electing %s", "The controller chooses %s as the next leader but"+
				" stalls before writing to ZooKeeper. Another controller takes over."), b).
			fault().needs(p.IsrUpdate == ZkCas && p.failoverBudget.some() && p.maxLeaderEpoch > 0),
		r("DeposedWrites", "KAFKA-6082", "A deposed controller tries to write its outdated election result to ZooKeeper.",
			p.deposedWrites, p.tellDeposedWrites).needs(p.IsrUpdate == ZkCas && p.failoverBudget.some() && p.maxLeaderEpoch > 0),
		r("ShutDown", "", "A broker starts a controlled shutdown. The controller moves leadership away from the broker "+
			"and removes the broker from the ISR.",
			p.shutDown, decision("%s starts a controlled shutdown", "%s asks the controller for a controlled shutdown."), b).elects(p).
			needs(p.cleanBudget.some()),
		r("RemoveReplica", "", "The controller removes a replica from the assignment and increments the leader epoch.",
			p.removeReplica,
			decision("%s is removed from the assignment", "A reassignment ends: %s is no longer a replica of the partition."),
			b).elects(p).needs(!p.Reassigns && p.reassignBudget.some()),
		r("ChangeMinIsr", "", "An operator changes min.insync.replicas.",
			p.changeMinIsr, p.tellChangeMinIsr, number("min", 1, p.Brokers)).needs(p.minIsrBudget.some()),
	}
}

func (p *Protocol) machineRules() []draft {
	b := p.broker("broker")
	return []draft{
		r("Kill", "", "A broker process crashes. Its files stay intact.",
			p.kill,
			event("%s crashes", "%s's process crashes. The records that it wrote survive in the page cache."), b).
			fault().needs(p.killBudget.some()),
		r("LossyCrash", "", "A broker loses power and loses all unflushed records.",
			p.lossyCrash, p.tellCrash, b).fault().needs(p.lossyBudget.some()),
		r("PartialCrash", "", "A broker loses power and loses some unflushed records.",
			p.partialCrash, p.tellCrash, b, number("keeps", 0, p.room())).fault().needs(p.lossyBudget.some() && p.PartialLoss),
		r("Stop", "", "A broker completes its controlled shutdown.",
			p.stop, event("%s shuts down cleanly", "%s flushes its log, writes the clean-shutdown file and exits."), b).
			needs(p.cleanBudget.some()),
		r("Restart", "", "A broker restarts and registers with a new broker epoch.",
			p.restart, p.tellRestart, b).elects(p).
			needs(!p.RestartInSteps && (p.stops() || p.halts())),
		r("Start", "", "A broker's process starts and loads its log. The broker can then read metadata and fetch, but has not yet "+
			"registered with the controller.",
			p.start, event("%s starts", "%s's process restarts and loads its log."), b).
			needs(p.RestartInSteps && (p.stops() || p.halts())),
		r("Register", "", "A restarted broker registers with a new broker epoch after its old session has ended.",
			p.registration, decision("%s registers", "The controller accepts the registration of %s."), b).elects(p).
			needs(p.RestartInSteps && (p.stops() || p.halts())),
		r("SwapLog", "KAFKA-15608", "A replica is moved to another log directory on the same broker.",
			p.swapLog, event("%s moves its replica to another directory", "%s moves its replica to another directory."), b).
			needs(p.swapBudget.some() && !p.SwapKeepsEpoch),
		r("Checkpoint", "", "A broker writes its high watermark to disk.",
			p.checkpoint, event("%s checkpoints its HW", "%s writes its high watermark to disk."), b).
			needs(p.checkpointBudget.some()),
		r("CheckpointStart", "KIP-107", "A broker writes its log start offset to disk.",
			p.checkpointStart, event("%s checkpoints its log start offset", "%s writes its log start offset to disk."), b).
			needs(p.keepsStartOnDisk),
		r("Flush", "", "A broker flushes its log to disk.",
			p.flush, event("%s flushes its log", "%s flushes its log to disk."), b).needs(p.flushBudget.some() && p.keepsFlushed),
	}
}

func (p *Protocol) fileRules() []draft {
	b := p.broker("broker")
	ends := p.stops() || p.halts()
	return []draft{
		r("CheckpointEarly", "KAFKA-6604", "A restarted broker rewrites its high watermark checkpoint file before it "+
			"receives the partition's metadata. The partition's saved high watermark is lost.",
			p.checkpointEarly, event("%s drops the partition from its HW checkpoint",
				"%s rewrites its high watermark checkpoint after a restart. It does not host this partition yet, so the "+
					"partition's entry is lost."), b).
			needs(p.CheckpointDropsUnhosted && p.keepsCheckpoints && ends).of(p.earlyBudget.some()),
		r("LoadingCrash", "KAFKA-10471", "A broker loses power while loading its logs at startup.",
			p.loadingCrash, p.tellLoadingCrash, b).fault().needs(ends && p.loadingBudget.some()),
		r("LoadFails", "KAFKA-13773", "A broker hits an I/O error while loading its logs at startup, and stops.",
			p.loadFails, p.tellLoadFails, b).fault().needs(ends && p.dirBudget.some()),
		r("HalfAppend", "KAFKA-10778", "A leader's append fails after the record is written to the segment file.",
			p.halfAppend, p.tellHalfAppend, p.broker("leader")).fault().needs(p.records > 0).of(p.halfBudget.some()),
		r("DirFails", "KIP-112", "The log directory that holds a broker's replica fails.",
			p.dirFails, p.tellDirFails, b).fault().needs(p.dirBudget.some()),
		r("ReplaceDisk", "", "A broker's disk is replaced with an empty one. If the broker is running, it crashes as part of this action.",
			p.replaceDisk, tellReplaceDisk, b).fault().needs(p.diskBudget.some()),
		r("ReportDir", "KIP-858", "A broker tells the controller that the replica's log directory has failed.",
			p.reportDir, decision("%s reports its failed log directory", "%s tells the controller that the log directory with its replica has failed."), b).elects(p).
			needs(p.dirBudget.some() && p.DirectoryFailsAlone),
	}
}

func (p *Protocol) clientRules() []draft {
	b, leader := p.broker("broker"), p.broker("leader")
	value := model.Param{Name: "value", Values: model.Range(1, p.values()),
		Show: func(v uint8) string { return Value(v).String() }}
	return []draft{
		r("AckCheck", "", "A leader responds to a waiting Produce request once the produced record is below the high "+
			"watermark.",
			p.ackCheck, p.tellAck, leader, value).needs(p.TrackAcks == AcksSeparate),
		r("Retry", "KIP-98", "A producer resends a record after an error or a lost response.",
			p.retry, p.tellRetry, leader, acksParam, value).fault().needs(p.retryBudget.some()),
		r("WriteMarker", "KIP-98", "The transaction coordinator ends a transaction by sending a marker to the leader.",
			p.writeMarker, p.tellMarker, leader).needs(p.transactional),
		r("AbortHanging", "KIP-664", "An operator aborts a hanging transaction: one that is open on the leader but unknown to"+
			" the coordinator.",
			p.abortHanging, p.tellMarker, leader).needs(p.transactional),
		r("ProduceTimeout", "", "A Produce request times out, so the producer does not know whether its record will be committed.",
			p.produceTimeout, p.tellTimeout, leader, value).fault().needs(p.timeoutBudget.some()),
		r("Read", "", "A consumer reads up to the high watermark.",
			p.consumerRead, p.tellRead, b).needs(p.readBudget.some()),
		r("Poll", "", "The consumer fetches from its current position.",
			p.poll, p.tellPoll, b).needs(p.HasReader),
		r("ReturnToLeader", "KIP-392", "The consumer stops reading from a follower and returns to the leader.",
			p.returnToLeader, p.tellReturn, b).needs(p.HasReader && p.FetchFromFollower),
		r("FinishRead", "KAFKA-9807", "A broker finishes a consumer fetch that started in an earlier step, and returns the records.",
			p.finishRead, p.tellFinishRead, b).needs(p.readBudget.some() && !p.ConsumerReadAtomic),
		r("ListLatest", "KIP-207", "A client asks a leader for the latest offset.",
			p.listLatest, p.tellLatest, b).needs(p.readBudget.some()),
	}
}
