package main

import (
	"fmt"
	"io"
	"strings"
)

// How far a rule of the model is held to the brokers.
const (
	compared = "compared"
	apart    = "compared separately" // with a switch that no release of Kafka 4 has so
	none     = "not applicable"      // means nothing in Kafka 4
	missing  = "not compared"        // would mean something, and is not compared
)

// cover is what the harness does for one rule.
type cover struct {
	rule, how, what string
}

// coverage has every rule of the model once.
var coverage = []cover{
	{"Produce", compared, "The harness calls `Partition.appendRecordsToLeader` with each acks setting."},
	{"Fetch", compared, "The harness runs the fetcher's `doWork` until the leader responds. The harness makes the leader read its log " +
		"twice before responding, as Kafka does for a delayed fetch."},
	{"FetchEarly", compared, "The harness runs a fetch, and the leader responds immediately instead of waiting for more records."},
	{"FetchWaits", compared, "The harness completes a delayed fetch by calling `readFromLog` a second time."},
	{"Respond", compared, "The harness lets the fetcher's `doWork` process the response."},
	{"Learn", compared, "The harness gives the broker the latest partition metadata (`ReplicaManager.applyDelta`) and topic " +
		"configuration."},
	{"LearnOlder", compared, "The harness gives the broker an intermediate version of the partition metadata and withholds the latest " +
		"version."},
	{"ProposeShrink", compared, "The harness marks the followers as lagging, then calls `Partition.maybeShrinkIsr`."},
	{"LagTimeout", compared, "The harness marks the follower as lagging."},
	{"AlterPartition", compared, "The harness calls `ReplicationControlManager.alterPartition` and applies the resulting metadata records to the controller."},
	{"LateAlterPartition", compared, "The harness delivers a stopped broker's AlterPartition request and discards the response."},
	{"AlterPartitionAnswer", compared, "The harness calls the request's `onComplete` handler in `DefaultAlterPartitionManager`."},
	{"LoseAnswer", compared, "The harness completes the AlterPartition request with an error, so the leader schedules a retry."},
	{"Resend", compared, "The harness runs the scheduled `send-alter-partition` task."},
	{"Fence", compared, "The harness calls `handleBrokerFenced`."},
	{"Unfence", compared, "The harness calls `handleBrokerUnfenced`."},
	{"Elect", compared, "The harness calls `electLeaders` for the preferred replica, or uses `PartitionChangeBuilder` to elect " +
		"another replica."},
	{"ShutDown", compared, "The harness calls `beginControlledShutdown` and `handleBrokerInControlledShutdown` for leaders and followers alike."},
	{"RemoveReplica", compared, "The harness calls `alterPartitionReassignments`. After Kafka deletes the removed replica's log, the " +
		"harness stops comparing that replica with the model."},
	{"Reassign", compared, "The harness calls `alterPartitionReassignments`, which starts or replaces a reassignment. " +
		"The harness then runs the periodic task `maybeElectUncleanLeaders`."},
	{"ReassignOrdered", compared, "The harness makes the same calls as for Reassign, with the replicas in the given order."},
	{"CancelReassignment", compared, "The harness cancels the reassignment by calling `alterPartitionReassignments` without target replicas. " +
		"The model never cancels a reassignment if the cancellation would require an unclean leader election."},
	{"ElectUnclean", compared, "The harness calls `electLeaders` with the election type UNCLEAN."},
	{"ReplaceDisk", compared, "The harness stops the broker and empties its log directory. The emptied directory keeps its old directory ID, because the model does not track which directory holds " +
		"a replica (KIP-858)."},
	{"CompleteReassignment", none, "This action applies only to ZooKeeper mode. The KRaft controller completes a reassignment as part of an " +
		"ISR change."},
	{"StopReplica", none, "Kafka 4 has no StopReplica request. A KRaft broker learns from a metadata update that its replica was removed."},
	{"ChangeMinIsr", compared, "The harness calls `incrementalAlterConfigs` on the controller. Each broker applies the new value in a later step, through `updateTopicConfig`."},
	{"Kill", compared, "The harness stops the broker. To make the stop look like a crash, it deletes the " +
		"clean-shutdown file and restores the earlier checkpoint files."},
	{"LossyCrash", compared, "The harness crashes the broker and truncates its log file to the flushed offset."},
	{"PartialCrash", compared, "The harness crashes the broker and removes some of its unflushed records."},
	{"Stop", compared, "The harness closes the broker cleanly, then calls `handleBrokerFenced`."},
	{"Restart", compared, "The harness reopens the broker's log directory, then calls `registerBroker` and `handleBrokerUnfenced`."},
	{"Start", compared, "The harness reopens the broker's log directory. The broker has not registered yet, so it fetches without " +
		"a broker epoch."},
	{"Register", compared, "The harness calls `registerBroker`, passing the previous broker epoch if the broker shut down cleanly."},
	{"Checkpoint", compared, "The harness calls `checkpointHighWatermarks`."},
	{"Flush", compared, "The harness calls `UnifiedLog.flush`."},
	{"AckCheck", compared, "The harness calls `checkEnoughReplicasReachOffset` for a waiting produce request."},
	{"ProduceTimeout", compared, "The harness discards the waiting produce request."},
	{"Read", compared, "The harness calls `UnifiedLog.read` up to the high watermark."},
	{"FinishRead", apart, "This action models an old bug in which a consumer reads uncommitted records (`consumer_read_atomic=off`). " +
		"Kafka 4 does not have the bug, so Kafka and the model can return different records for this action. The " +
		"returned records can differ only if the whole log is committed when the read starts."},
	{"ListLatest", compared, "The harness calls `Partition.fetchOffsetForTimestamp`."},
	{"SwapLog", missing, "The harness cannot move replicas between directories."},
	{"LoadingCrash", missing, "The harness cannot interrupt log loading."},
	{"LoadFails", missing, "The harness does not inject disk errors."},
	{"HalfAppend", missing, "The harness does not inject disk errors."},
	{"LoseLogDir", missing, "The harness gives each broker one log directory, so it sets `lost_dir_keeps_clean_shutdown=off`. " +
		"The driver `kafka-21954-broken` runs this action on a real cluster."},
	{"DirFails", missing, "The harness does not inject disk errors."},
	{"ReportDir", missing, "The harness does not inject disk errors."},
	{"CheckpointEarly", none, "A Kafka 4 broker never checkpoints high watermarks before it has received its partition " +
		"metadata."},
	{"PartitionFails", missing, "The harness does not inject fetcher errors."},
	{"Poll", missing, "The harness has no consumer that tracks a position or a preferred read replica."},
	{"ReturnToLeader", missing, "The harness has no consumer that tracks a position or a preferred read replica."},
	{"WriteMarker", missing, "The harness does not support transactions."},
	{"AbortHanging", missing, "The harness does not support transactions."},
	{"Retry", missing, "The harness does not retry produce requests."},
	{"OtherLeaves", none, "In Kafka 4, reassigning one partition does not cause errors for the other partitions in the same Fetch request."},
	{"OtherStopped", none, "In Kafka 4, reassigning one partition does not cause errors for the other partitions in the same Fetch request."},
	{"DeleteRecords", compared, "The harness calls `Partition.deleteRecordsOnLeader`. In Kafka, deleting records also " +
		"moves the recovery point, which marks how much of the log is flushed. The model omits that side effect, so Kafka and the model would lose different records in a later power failure. The harness therefore never combines DeleteRecords with a power failure in one trace."},
	{"Retain", missing, "The harness does not run log retention."},
	{"AskLatest", compared, "The harness delivers an OFFSET_OUT_OF_RANGE response to the fetcher, which then requests the leader's log end " +
		"offset."},
	{"AskEarliest", compared, "After an out-of-range response, the fetcher asks for the leader's log start offset, and the harness " +
		"delivers the answer."},
	{"Copy", missing, "The harness has no remote storage."},
	{"RetainLocal", missing, "The harness has no remote storage."},
	{"RetainRemote", missing, "The harness has no remote storage."},
	{"AskEarliestLocal", missing, "The harness has no remote storage."},
	{"CheckpointStart", compared, "The harness calls `LogManager.checkpointLogStartOffsets`."},
	{"EndMoves", none, "This action cannot occur, because Kafka 4 advances the log end offset before a new record can be read."},
	{"OtherFails", none, "In Kafka 4, an error on one partition does not kill the fetcher thread."},
	{"RetriableError", none, "This action models a leader that gives up after a retriable AlterPartition error, but Kafka 4 leaders always retry."},
	{"Lookup", none, "Kafka 4 followers learn where to truncate from Fetch responses, so they need no OffsetsForLeaderEpoch " +
		"request."},
	{"Shrink", none, "Kafka 4 leaders do not write the ISR to ZooKeeper."},
	{"Depose", none, "Kafka 4 has no ZooKeeper controller."},
	{"DeposedWrites", none, "Kafka 4 has no ZooKeeper controller."},
	{"ShrinkUnheard", none, "Kafka 4 leaders do not write the ISR to ZooKeeper."},
	{"SendExpand", none, "Kafka 4 decides on an ISR expansion and builds the request in one step."},
	{"StaleController", none, "This action needs a second controller, but the harness runs only one."},
	{"FenceTogether", none, "The Kafka 4 controller never fences two brokers in one step."},
}

// explain writes the table of rules.
func explain(w io.Writer) error {
	rows := []string{"| Action | Status | Method or reason |", "|---|---|---|"}
	for _, c := range coverage {
		rows = append(rows, fmt.Sprintf("| %s | %s | %s |", c.rule, c.how, c.what))
	}
	_, err := fmt.Fprintln(w, strings.Join(rows, "\n"))
	return err
}
