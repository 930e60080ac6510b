package kafka

import (
	"slices"

	"mc/model"
	"mc/model/kafka/internal/narrate"
	"mc/model/kafka/internal/protocol"
)

// actions lists the model's actions. Every protocol version has the same list, so that
// a trace can be replayed on another version. An action that a version lacks is never enabled.
func actions(p *protocol.Protocol) (list []model.Rule[State]) {
	n := &narrate.Narrator{Protocol: p}
	for _, d := range slices.Concat(replicationActions(p, n), isrActions(p, n), controllerActions(p, n),
		reassignmentActions(p, n), brokerActions(p, n), diskActions(p, n), clientActions(p, n)) {
		d.Tell = n.Complete(d.Name, d.Tell)
		list = append(list, d.Rule)
	}
	return list
}

func replicationActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	leader, follower := brokerParam(p, "leader"), brokerParam(p, "follower")
	return []draft{
		action("Produce", "", "A broker that acts as leader appends a record from a producer.",
			p.Produce, n.Produce, leader, acksParam).needs(p.Bounds().Records > 0),
		action("EndMoves", "KAFKA-2477", "A leader finishes a two-step append: the record is already written, and now the log end offset advances.",
			p.FinishAppend, n.FinishedAppend, leader).needs(p.Bounds().Records > 0 && p.ReadsBeyondEnd),
		action("Fetch", "", "A follower sends a Fetch request, and the leader records the follower's fetch offset.",
			p.Fetch, n.Fetch, follower),
		action("FetchEarly", "KAFKA-7104", "A follower sends a Fetch request. The leader builds the response before it updates its high watermark, so the "+
			"follower receives the old high watermark.",
			p.FetchWithOldHW, n.Fetch, follower).needs(p.ReplyHW == protocol.HWEither),
		action("FetchWaits", "", "The leader responds to a fetch that was waiting for new records.",
			p.CompleteDelayedFetch, n.DelayedFetch, follower).needs(p.FetchWaits),
		action("Respond", "", "A follower processes a response from its leader.",
			p.HandleResponse, n.Response, follower),
		action("Lookup", "KIP-101", "A follower sends OffsetsForLeaderEpoch for its last epoch and truncates its log to match the leader.",
			p.OffsetsForLeaderEpoch, n.OffsetsForLeaderEpoch, follower).needs(p.Truncation == protocol.TruncateToEpochEnd || p.Truncation == protocol.TruncateToCommonEpoch),
		action("PartitionFails", "KIP-461", "A follower's fetcher thread hits an error on the partition that mc models.",
			p.FailPartitionInFetcher, n.FetcherFailure, follower).fault().needs(p.Bounds().FetcherFailures.Enabled()),
		action("OtherFails", "KAFKA-8346", "A follower's fetcher thread dies from an error on another partition.",
			p.FailOtherPartition, n.FetcherFailure, follower).fault().needs(p.Bounds().FetcherFailures.Enabled() && p.ThreadDiesWithPartition),
		action("OtherLeaves", "KAFKA-5758", "A reassignment moves an unrelated partition off a follower. The follower's Fetch requests include that "+
			"partition until the follower learns of the reassignment. The leader fails each of those requests entirely, so the follower stops replicating its other partitions too.",
			p.UnassignOtherPartition, n.OtherPartition("another partition is moved off %s", "%s does not know that it no longer hosts "+
				"another partition. Its Fetch requests to %s still include that partition and fail."), follower).fault().needs(p.OtherPartitionCanBlockFetches()),
		action("OtherStopped", "KAFKA-5758", "A follower learns that an unrelated partition was reassigned to another broker, and stops fetching that partition.",
			p.StopOtherPartition, n.OtherPartition("%s stops fetching another partition", "%s learns that it no longer hosts another partition "+
				"and drops it from Fetch requests to %s."), follower, leader).needs(p.OtherPartitionCanBlockFetches()),
		action("AskLatest", "", "After OFFSET_OUT_OF_RANGE, a follower requests the leader's log end offset. If the follower's log is "+
			"longer than the leader's, the follower truncates to that offset.",
			p.ListLeaderEndOffset, n.LeaderEndOffset, follower).needs(p.Tracks().ListOffsets),
		action("AskEarliest", "", "After OFFSET_OUT_OF_RANGE, a follower requests the leader's log start offset. If the follower's whole log is "+
			"below that offset, the follower deletes its log and resumes fetching at that offset.",
			p.ListLeaderStartOffset, n.LeaderStartOffset, follower).needs(p.Tracks().ListOffsets),
		action("AskEarliestLocal", "KIP-405", "A follower needs records that have moved to remote storage. The follower deletes its log and resumes fetching "+
			"at the first offset that is still on the leader's disk.",
			p.ListEarliestLocalOffset, n.EarliestLocalOffset, follower).needs(p.Tiered),
		action("DeleteRecords", "KIP-107", "A client deletes the beginning of a leader's log, up to the high watermark.",
			p.DeleteRecords, n.LogStartAdvance, leader, numberParam("to", 1, int(p.Bounds().Records))).needs(p.Bounds().Deletes.Enabled() && p.LogStartReplicated),
		action("Retain", "KAFKA-5634", "Time-based or size-based retention deletes a broker's oldest records.",
			p.ApplyRetention, n.LogStartAdvance, brokerParam(p, "broker"), numberParam("to", 1, int(p.Bounds().Records))).needs(!p.Tiered && p.Bounds().Retentions.Enabled()),
		action("Copy", "KIP-405", "A leader copies a segment to remote storage. The segment contains only records below the high watermark.",
			p.CopySegment, n.SegmentCopy, leader, numberParam("to", 1, int(p.Bounds().Records))).needs(p.Tiered),
		action("RetainLocal", "KIP-405", "A broker deletes the local copies of old records that it believes are in remote storage.",
			p.ApplyLocalRetention, n.LocalRetention, brokerParam(p, "broker"), numberParam("to", 1, int(p.Bounds().Records))).needs(p.Tiered && p.Bounds().Retentions.Enabled()),
		action("RetainRemote", "KIP-405", "A leader deletes the oldest records from remote storage and advances its log start offset.",
			p.ApplyRemoteRetention, n.RemoteRetention, leader, numberParam("to", 1, int(p.Bounds().Records))).needs(p.Tiered && p.Bounds().Retentions.Enabled()),
		action("Learn", "", "A broker applies the latest metadata from the controller.",
			p.ApplyMetadata, n.MetadataUpdate, brokerParam(p, "broker")),
		action("LearnOlder", "", "A broker that is several metadata updates behind applies some of those updates, but not yet the latest one.",
			p.ApplyOlderMetadata, n.MetadataUpdate, brokerParam(p, "broker"), numberParam("version", 0, protocol.MaxPublished-1)).needs(p.AnyNewer),
	}
}

func isrActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	lags, byLeader, byController := p.Bounds().LagTimeouts.Enabled(), p.IsrUpdate == protocol.ViaZooKeeper, p.IsrUpdate == protocol.ViaAlterPartition
	leader, follower, lagging := brokerParam(p, "leader"), brokerParam(p, "follower"), brokerSetParam(p, "followers")
	return []draft{
		action("Shrink", "", "A leader removes lagging followers from the ISR by writing to ZooKeeper.",
			p.ShrinkIsrInZooKeeper, n.Shrink, leader, lagging).counterpart("ProposeShrink").needs(byLeader).bounded(lags),
		action("ShrinkUnheard", "KAFKA-1382", "A leader writes a smaller ISR to ZooKeeper, but the response is lost. The leader retries the write, and "+
			"ZooKeeper rejects the retry.",
			p.ShrinkIsrAndLoseResponse, n.ShrinkWithLostResponse, leader, lagging).fault().needs(byLeader && p.CasRetrySeesOwnWrite && p.Bounds().LostIsrResponses.Enabled()).bounded(lags),
		action("ProposeShrink", "KIP-497", "A leader sends AlterPartition to remove lagging followers from the ISR.",
			p.ProposeIsrShrink, n.Shrink, leader, lagging).counterpart("Shrink").needs(byController).bounded(lags),
		action("LagTimeout", "KAFKA-4485", "A follower outside the ISR lags for longer than replica.lag.time.max.ms. The leader stops counting that "+
			"follower as caught up, so the follower can no longer delay commits.",
			p.LagTimeout, n.LagTimeout, leader, follower).fault().needs(p.HWWaitsForCaughtUp).bounded(lags),
		action("SendExpand", "KAFKA-15221", "A leader sends AlterPartition to add a follower to the ISR. The leader decided to add the follower in an earlier step.",
			p.SendIsrExpansion, n.IsrExpansion, leader).needs(byController && p.SplitExpand),
		action("AlterPartition", "KIP-497", "The controller accepts or rejects an AlterPartition request.",
			p.HandleAlterPartition, n.AlterPartition, leader).elects(p).needs(byController),
		action("LateAlterPartition", "KIP-497", "The controller processes an AlterPartition request from a broker that has since stopped.",
			p.HandleOrphanedAlterPartition, n.OrphanedAlterPartition).elects(p).
			needs(byController && !p.OneRequest && p.CanOrphanRequests()),
		action("AlterPartitionAnswer", "KIP-497", "A leader receives the AlterPartition response.",
			p.HandleAlterPartitionResponse, n.AlterPartitionResponse, leader).needs(byController),
		action("LoseAnswer", "", "An AlterPartition request or its response is lost.",
			p.LoseAlterPartition, n.LostAlterPartition, leader).fault().needs(byController && p.Bounds().LostIsrResponses.Enabled()),
		action("Resend", "KAFKA-15353", "A leader resends its AlterPartition request.",
			p.ResendAlterPartition, n.ResentAlterPartition, leader).needs(byController && p.Bounds().LostIsrResponses.Enabled()),
		action("RetriableError", "KAFKA-14010", "An AlterPartition request fails with a retriable error, but the leader does not retry it.",
			p.FailAlterPartition, n.RetriableError, leader).fault().
			needs(byController && p.OnError != protocol.ErrorRetries && p.Bounds().ControllerErrors.Enabled()),
		action("StaleController", "KAFKA-14154", "A deposed controller wrongly rejects an AlterPartition request with FENCED_LEADER_EPOCH.",
			p.RejectAtDeposedController, n.RejectionByDeposedController, leader).fault().needs(byController && !p.SingleController),
	}
}

func controllerActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	b := brokerParam(p, "broker")
	restarts := p.RestartInSteps && p.CanStop() // Unfencing a restarted broker is not bounded.
	expires := p.Bounds().SessionExpirations.Enabled() || p.Bounds().StopIncludesExpiration && p.CanStop()
	return []draft{
		action("Fence", "", "A broker's session expires. The controller fences the broker and updates the ISR and the leader.",
			p.FenceBroker,
			narrate.ControllerEvent("%s's session expires", "The controller receives no heartbeats from %s and fences it."), b).elects(p).
			fault().bounded(expires),
		action("FenceTogether", "KAFKA-13173", "The sessions of two brokers expire at the same time.",
			p.FenceTwoBrokers, n.TwoFencings, b, brokerParam(p, "other")).elects(p).
			fault().needs(p.Bounds().SessionExpirations.Limit >= 2 && !p.FenceOneAtATime),
		action("Unfence", "", "A fenced broker resumes heartbeats, and the controller unfences it.",
			p.UnfenceBroker, narrate.ControllerEvent("%s is unfenced", "The controller receives heartbeats from %s again and unfences it."), b).elects(p).
			needs(expires || restarts).bounded(p.Bounds().SessionRecoveries.Enabled() || restarts),
		action("Elect", "", "The controller elects a new leader although no broker has failed.",
			p.ElectLeader, narrate.ControllerEvent("%s is elected", "The controller moves leadership to %s."), b).
			needs(p.Bounds().PlannedElections.Enabled() && p.Bounds().MaxLeaderEpoch > 0),
		action("ElectUnclean", "KIP-460", "An operator requests an unclean election for a partition that has no leader.",
			p.ElectUncleanLeader, narrate.UncleanElection).elects(p).fault().needs(p.Bounds().AdminUncleanElections.Enabled()),
		action("Depose", "KAFKA-6082", "A controller chooses the next leader but is replaced before it writes that choice to ZooKeeper.",
			p.DeposeController, narrate.ControllerEvent("the controller fails over while electing %s", "The controller chooses %s as the next leader but"+
				" stalls before writing to ZooKeeper. Another controller takes over."), b).
			fault().needs(p.IsrUpdate == protocol.ViaZooKeeper && p.Bounds().ControllerFailovers.Enabled() && p.Bounds().MaxLeaderEpoch > 0),
		action("DeposedWrites", "KAFKA-6082", "A deposed controller tries to write its outdated election result to ZooKeeper.",
			p.WriteDeposedElection, n.DeposedElection).needs(p.IsrUpdate == protocol.ViaZooKeeper && p.Bounds().ControllerFailovers.Enabled() && p.Bounds().MaxLeaderEpoch > 0),
		action("ShutDown", "", "A broker starts a controlled shutdown. The controller moves leadership away from the broker "+
			"and removes the broker from the ISR.",
			p.StartControlledShutdown, narrate.ControllerEvent("%s starts a controlled shutdown", "%s asks the controller for a controlled shutdown."), b).elects(p).
			needs(p.Bounds().ControlledShutdowns.Enabled()),
		action("RemoveReplica", "", "The controller removes a replica from the assignment and increments the leader epoch.",
			p.RemoveReplica,
			narrate.ControllerEvent("%s is removed from the assignment", "A reassignment ends: %s is no longer a replica of the partition."),
			b).elects(p).needs(!p.Reassigns && p.Bounds().Reassignments.Enabled()),
		action("ChangeMinIsr", "", "An operator changes min.insync.replicas.",
			p.ChangeMinIsr, n.MinIsrChange, numberParam("min", 1, p.Brokers)).needs(p.Bounds().MinIsrChanges.Enabled()),
	}
}

func reassignmentActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	some := p.Reassigns && p.Bounds().Reassignments.Enabled()
	byZooKeeper := some && p.MovedBy == protocol.ZooKeeperController
	return []draft{
		action("Reassign", "KIP-455", "The controller starts reassigning the partition to a new set of replicas.",
			p.Reassign, n.Reassignment(targetOf("Reassign")), brokerSetParam(p, "to")).elects(p).needs(some),
		action("ReassignOrdered", "KIP-455", "The controller starts a reassignment that lists the target replicas in a custom order. The controller prefers replicas earlier in the list when it elects a leader.",
			p.ReassignOrdered, n.Reassignment(targetOf("ReassignOrdered")), brokerParam(p, "first"), tailParam(p)).needs(some && p.TracksAssignmentOrder()),
		action("CompleteReassignment", "KIP-455", "The ZooKeeper-mode controller completes a reassignment.",
			p.CompleteReassignment, n.AssignmentChange("A reassignment completes")).elects(p).needs(byZooKeeper),
		action("CancelReassignment", "KIP-455", "The controller cancels a reassignment and removes the replicas that it was adding.",
			p.CancelReassignment, n.AssignmentChange("A reassignment is canceled")).elects(p).needs(some).bounded(p.Bounds().Cancellations.Enabled()),
		action("StopReplica", "KIP-570", "A broker receives a StopReplica request to delete its replica (ZooKeeper mode).",
			p.HandleStopReplica, n.StopReplica, brokerParam(p, "broker")).needs(byZooKeeper),
	}
}

func brokerActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	b := brokerParam(p, "broker")
	return []draft{
		action("Kill", "", "A broker process crashes. Its files stay intact.",
			p.Crash,
			narrate.BrokerEvent("%s crashes", "%s's process crashes. The records that it wrote survive in the page cache."), b).
			fault().needs(p.Bounds().Crashes.Enabled()),
		action("LossyCrash", "", "A broker loses power and loses all unflushed records.",
			p.PowerFailure, n.PowerFailure, b).fault().needs(p.Bounds().PowerFailures.Enabled()),
		action("PartialCrash", "", "A broker loses power and loses some unflushed records.",
			p.PartialPowerFailure, n.PowerFailure, b, numberParam("keeps", 0, p.MaxLogLength())).fault().needs(p.Bounds().PowerFailures.Enabled() && p.PartialLoss),
		action("Stop", "", "A broker completes its controlled shutdown.",
			p.FinishControlledShutdown, narrate.BrokerEvent("%s shuts down cleanly", "%s flushes its log, writes the clean-shutdown file and exits."), b).
			needs(p.Bounds().ControlledShutdowns.Enabled()),
		action("Restart", "", "A broker restarts and registers with a new broker epoch.",
			p.Restart, n.Restart, b).elects(p).
			needs(!p.RestartInSteps && p.CanStop()),
		action("Start", "", "A broker's process starts and loads its log. The broker can then read metadata and fetch, but has not yet "+
			"registered with the controller.",
			p.StartProcess, narrate.BrokerEvent("%s starts", "%s's process restarts and loads its log."), b).
			needs(p.RestartInSteps && p.CanStop()),
		action("Register", "", "A restarted broker registers with a new broker epoch after its old session has ended.",
			p.RegisterBroker, n.Registration, b).elects(p).
			needs(p.RestartInSteps && p.CanStop()),
		action("SwapLog", "KAFKA-15608", "A replica is moved to another log directory on the same broker.",
			p.MoveLogDir, narrate.BrokerEvent("%s moves its replica to another directory", "%s moves its replica to another directory."), b).
			needs(p.Bounds().LogDirMoves.Enabled() && !p.SwapKeepsEpoch),
		action("Checkpoint", "", "A broker writes its high watermark to disk.",
			p.CheckpointHW, narrate.BrokerEvent("%s checkpoints its HW", "%s writes its high watermark to disk."), b).
			needs(p.Bounds().Checkpoints.Enabled()),
		action("CheckpointStart", "KIP-107", "A broker writes its log start offset to disk.",
			p.CheckpointLogStart, narrate.BrokerEvent("%s checkpoints its log start offset", "%s writes its log start offset to disk."), b).
			needs(p.Tracks().LogStartCheckpoint),
		action("Flush", "", "A broker flushes its log to disk.",
			p.Flush, narrate.BrokerEvent("%s flushes its log", "%s flushes its log to disk."), b).needs(p.Bounds().Flushes.Enabled() && p.Tracks().FlushedOffset),
	}
}

func diskActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	b := brokerParam(p, "broker")
	ends := p.CanStop()
	return []draft{
		action("CheckpointEarly", "KAFKA-6604", "A restarted broker rewrites its high watermark checkpoint file before it "+
			"receives the partition's metadata. The partition's saved high watermark is lost.",
			p.CheckpointBeforeMetadata, narrate.BrokerEvent("%s drops the partition from its HW checkpoint",
				"%s rewrites its high watermark checkpoint after a restart. It does not host this partition yet, so the "+
					"partition's entry is lost."), b).
			needs(p.CheckpointDropsUnhosted && p.Tracks().HWCheckpoint && ends).bounded(p.Bounds().EarlyCheckpoints.Enabled()),
		action("LoadingCrash", "KAFKA-10471", "A broker loses power while loading its logs at startup.",
			p.PowerFailureDuringLoad, n.PowerFailureDuringLoad, b).fault().needs(ends && p.Bounds().PowerFailuresDuringLoad.Enabled()),
		action("LoadFails", "KAFKA-13773", "A broker hits an I/O error while loading its logs at startup, and stops.",
			p.FailLogLoading, n.LogLoadingFailure, b).fault().needs(ends && p.Bounds().DirFailures.Enabled()),
		action("HalfAppend", "KAFKA-10778", "A leader's append fails after the record is written to the segment file.",
			p.FailAppend, n.FailedAppend, brokerParam(p, "leader")).fault().needs(p.Bounds().Records > 0).bounded(p.Bounds().FailedAppends.Enabled()),
		action("DirFails", "KIP-112", "The log directory that holds a broker's replica fails.",
			p.FailLogDir, n.LogDirFailure, b).fault().needs(p.Bounds().DirFailures.Enabled()),
		action("ReplaceDisk", "", "A broker's disk is replaced with an empty one. If the broker is running, it crashes as part of this action.",
			p.ReplaceDisk, narrate.DiskReplacement, b).fault().needs(p.Bounds().DiskReplacements.Enabled()),
		action("LoseLogDir", "KAFKA-21954", "A broker that has shut down cleanly loses the log directory that holds its replica. "+
			"Its other log directories keep their clean-shutdown files.",
			p.LoseLogDir, narrate.LostLogDir, b).fault().needs(p.Bounds().DiskReplacements.Enabled() && p.LostDirKeepsCleanShutdown),
		action("ReportDir", "KIP-858", "A broker tells the controller that the replica's log directory has failed.",
			p.ReportFailedLogDir, narrate.ControllerEvent("%s reports its failed log directory", "%s tells the controller that the log directory with its replica has failed."), b).elects(p).
			needs(p.Bounds().DirFailures.Enabled() && p.DirectoryFailsAlone),
	}
}

func clientActions(p *protocol.Protocol, n *narrate.Narrator) []draft {
	b, leader := brokerParam(p, "broker"), brokerParam(p, "leader")
	value := model.Param{Name: "value", Values: model.Range(1, p.MaxRecordID()),
		Show: func(v uint8) string { return protocol.RecordID(v).String() }}
	return []draft{
		action("AckCheck", "", "A leader responds to a waiting Produce request once the produced record is below the high "+
			"watermark.",
			p.CompleteDelayedProduce, n.Acknowledgment, leader, value).needs(p.TrackAcks == protocol.AcksSeparate),
		action("Retry", "KIP-98", "A producer resends a record after an error or a lost response.",
			p.Retry, n.Retry, leader, acksParam, value).fault().needs(p.Bounds().Retries.Enabled()),
		action("WriteMarker", "KIP-98", "The transaction coordinator ends a transaction by sending a marker to the leader.",
			p.WriteTxnMarker, n.TransactionMarker, leader).needs(p.Tracks().Transactions),
		action("AbortHanging", "KIP-664", "An operator aborts a hanging transaction: one that is open on the leader but unknown to"+
			" the coordinator.",
			p.AbortHangingTransaction, n.TransactionMarker, leader).needs(p.Tracks().Transactions),
		action("ProduceTimeout", "", "A Produce request times out, so the producer does not know whether its record will be committed.",
			p.ProduceTimeout, n.ProduceTimeout, leader, value).fault().needs(p.Bounds().ProduceTimeouts.Enabled()),
		action("Read", "", "A consumer reads up to the high watermark.",
			p.Read, n.Read, b).needs(p.Bounds().Reads.Enabled()),
		action("Poll", "", "The consumer fetches from its current position.",
			p.Poll, n.Poll, b).needs(p.HasReader),
		action("ReturnToLeader", "KIP-392", "The consumer stops reading from a follower and returns to the leader.",
			p.ReturnToLeader, n.ReturnToLeader, b).needs(p.HasReader && p.FetchFromFollower),
		action("FinishRead", "KAFKA-9807", "A broker finishes a consumer fetch that started in an earlier step, and returns the records.",
			p.FinishRead, n.FinishedRead, b).needs(p.Bounds().Reads.Enabled() && !p.ConsumerReadAtomic),
		action("ListLatest", "KIP-207", "A client asks a leader for the latest offset.",
			p.ListLatestOffset, n.LatestOffset, b).needs(p.Bounds().Reads.Enabled()),
	}
}
