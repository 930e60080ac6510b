package kafkalog

import "slices"

// Template is one wording of a Kafka log message.
type Template struct {
	// ID names the message. The wordings of different releases share an ID.
	ID   string
	Kind Kind
	// Class is the Kafka class that logs the message in the last of Releases.
	Class string
	// Releases is the part of 3.0-4.3 whose source contains this wording. A
	// wording that ended before 3.0, or began after 4.3, has its own range.
	Releases string
	// Pattern matches the start of the message. A name in braces reads a value,
	// {*} skips text and {end} matches the end of the message. A pattern that
	// starts with "[Name] " applies only to that component's messages.
	Pattern string
}

// IsLegacy reports whether only releases before 3.0 have this wording.
func (t *Template) IsLegacy() bool { return t.Releases[0] < '3' }

// Templates returns all templates. The first template that matches applies.
func Templates() []Template {
	return slices.Concat(replicaTemplates, fetcherTemplates, logTemplates, kraftTemplates, zooKeeperTemplates, nodeTemplates, traceTemplates, legacyTemplates)
}

var replicaTemplates = []Template{
	{"become-leader", BecomeLeader, "Partition", "3.3-4.3", "Leader {partition} with topic id {topicID} starts at leader epoch {leaderEpoch} from offset {offset} with partition epoch {partitionEpoch}, high watermark {highWatermark}, ISR {isr}, adding replicas {adding} and removing replicas {removing}{*}leader epoch was {previousLeaderEpoch}"},
	{"become-leader", BecomeLeader, "Partition", "3.0-3.2", "Leader {partition} starts at leader epoch {leaderEpoch} from offset {offset} with high watermark {highWatermark} ISR {isr} addingReplicas {adding} removingReplicas {removing}. Previous leader epoch was {previousLeaderEpoch}"},
	// Some releases print a follower's new leader and epoch as the previous
	// ones, so the patterns ignore those values.
	{"become-follower", BecomeFollower, "Partition", "3.3-4.3", "Follower {partition} starts at leader epoch {leaderEpoch} from offset {offset} with partition epoch {partitionEpoch} and high watermark {highWatermark}. Current leader is {leader}"},
	{"become-follower", BecomeFollower, "Partition", "3.0-3.2", "Follower {partition} starts at leader epoch {leaderEpoch} from offset {offset} with high watermark {highWatermark}."},
	{"stay-leader", StayLeader, "Partition", "3.3-4.3", "Skipped the become-leader state change for {partition} with topic id {topicID}{state} since it is already the leader with leader epoch {leaderEpoch}. Current high watermark {highWatermark},"},
	{"stay-follower", StayFollower, "Partition", "3.3-4.3", "Skipped the become-follower state change for {partition} with topic id {topicID}{state} since it is already a follower with leader epoch {leaderEpoch}"},
	{"stay-follower", StayFollower, "ReplicaManager", "3.0-3.2", "Skipped the become-follower state change after marking its partition as follower for partition {partition} with id {topicID} and partition state {state}"},
	{"stay-follower", Notice, "ReplicaManager", "3.0-3.2", "Skipped the become-follower state change after marking its partition as follower with{*} for partition {partition}"},
	{"stay-leader", Notice, "ReplicaManager", "3.0-3.2", "Skipped the become-leader state change after marking{*} for partition {partition}"},
	{"stay-leader", Notice, "ReplicaManager", "3.0-3.2", "Skipped the become-leader state change for {partition} with topic id {topicID} because this partition is already"},
	{"stale-metadata", Notice, "Partition", "3.3-4.3", "Skipped the become-{*} state change for {partition}{*} is already at a newer partition epoch"},
	{"stale-metadata", Notice, "ReplicaManager", "3.0-4.1", "Ignoring LeaderAndIsr request{*} for partition {partition} since its associated leader epoch"},
	{"replica-offline", Notice, "ReplicaManager", "3.0-4.1", "Skipped the become-{*} for partition {partition}{*} is offline due to"},
	{"replica-offline", Notice, "ReplicaManager", "3.0-4.3", "Skipped the become-leader state change for {partition} with topic id {topicID} due to"},
	{"role-transition", Notice, "ReplicaManager", "3.0-4.3", "Transitioning {number} partition(s) to local"},
	{"replica-created", ReplicaCreated, "ReplicaManager", "3.0-4.3", "Creating new partition {partition} with topic id {topicID}"},
	{"leader-recovering", Notice, "Partition", "3.2-4.3", "The topic partition {partition} was marked as RECOVERING"},
	{"isr-shrink", ISRShrink, "Partition", "3.0-4.3", "Shrinking ISR from {previousISR} to {isr}. Leader: (highWatermark: {highWatermark}, endOffset: {offset})"},
	{"isr-updated-under-min", ISRUpdated, "Partition", "3.5-4.3", "ISR updated to {isr} (under-min-isr) and version updated to {partitionEpoch}"},
	{"isr-updated", ISRUpdated, "Partition", "3.1-4.3", "ISR updated to {isr} and version updated to {partitionEpoch}"},
	{"isr-updated", ISRUpdated, "Partition", "3.0-3.0", "ISR updated to {isr} and version updated to [{partitionEpoch}]"},
	{"isr-update-failed", Notice, "Partition", "3.3-4.3", "Failed to alter partition to {*} since the controller rejected the request with {value}"},
	{"isr-update-failed", Notice, "Partition", "3.0-4.3", "Failed to update ISR to {*} due to unexpected {value}"},
	{"high-watermark-loaded", HighWatermarkLoaded, "Partition", "3.0-4.3", "Log loaded for partition {partition} with initial high watermark {highWatermark}"},
	{"no-high-watermark-checkpoint", Notice, "Partition", "3.0-4.3", "No checkpointed highwatermark is found for partition {partition}"},
	{"append-error", Notice, "ReplicaManager", "3.0-4.3", "Error processing append operation on partition"},
}

var fetcherTemplates = []Template{
	{"truncate-to-leader-epoch", TruncationPlanned, "AbstractFetcherThread", "3.1-4.3", "Truncating partition {partition} with TruncationState(offset={offset}, completed={word}) due to leader epoch and offset {*}endOffset={endOffset}"},
	{"truncate-to-leader-epoch", TruncationPlanned, "AbstractFetcherThread", "4.5-4.5", "Truncating partition {partition} to offset {offset} due to leader epoch and offset {*}endOffset={endOffset}"},
	{"truncate-to-high-watermark", TruncationPlanned, "AbstractFetcherThread", "4.5-4.5", "Truncating partition {partition} to its fetch offset {offset}, which is the local high watermark"},
	{"truncate-to-high-watermark", TruncationPlanned, "AbstractFetcherThread", "3.1-4.3", "Truncating partition {partition} with TruncationState(offset={offset}, completed={word}) due to local high watermark {highWatermark}"},
	{"truncate-to-high-watermark", TruncationPlanned, "AbstractFetcherThread", "3.0-3.0", "Truncating partition {partition} to local high watermark {offset}"},
	{"truncate-to-leader-end", AheadOfLeader, "AbstractFetcherThread", "3.0-4.3", "Reset fetch offset for partition {partition} from {endOffset} to current leader's latest offset {offset}"},
	{"log-reset", LogReset, "AbstractFetcherThread", "3.6-4.3", "Truncate fully and reset fetch offset for partition {partition} from {endOffset} to the current leader's start offset {offset}"},
	{"log-reset", LogReset, "AbstractFetcherThread", "3.0-3.5", "Reset fetch offset for partition {partition} from {endOffset} to current leader's start offset {offset}"},
	{"fetch-out-of-range", Notice, "AbstractFetcherThread", "3.6-4.3", "Reset fetch offset for partition {partition} from {number} to the current local replica's end offset"},
	{"fetch-out-of-range", Notice, "AbstractFetcherThread", "3.0-4.3", "Current offset {number} for partition {partition} is out of range"},
	{"truncation-epoch-unknown", Notice, "AbstractFetcherThread", "3.0-4.3", "Based on replica's leader epoch, leader replied with"},
	{"truncation-failed", Notice, "AbstractFetcherThread", "3.0-4.3", "Failed to truncate {partition} at offset"},
	{"truncation-failed", Notice, "AbstractFetcherThread", "3.0-4.3", "Unexpected error occurred during truncation for {partition}"},
	{"epoch-request-retried", Notice, "AbstractFetcherThread", "3.0-4.3", "Retrying leaderEpoch request for partition {partition} as the leader reported an error: {value}"},
	{"follower-epoch-older", Notice, "AbstractFetcherThread", "3.0-4.3", "Partition {partition} has an older epoch"},
	{"follower-epoch-newer", Notice, "AbstractFetcherThread", "3.4-4.3", "Partition {partition} has a newer epoch"},
	{"follower-epoch-newer", Notice, "AbstractFetcherThread", "3.0-3.3", "Partition {partition} has an new epoch"},
	{"partition-failed", Notice, "AbstractFetcherThread", "3.0-4.3", "Partition {partition} marked as failed"},
	{"fetch-failed", Notice, "AbstractFetcherThread", "3.0-4.3", "Error in response for fetch request"},
	{"fetch-failed", Notice, "FetchSessionHandler", "3.0-4.3", "Error sending fetch request"},
	{"fetch-partition-error", Notice, "AbstractFetcherThread", "3.0-4.3", "Error for partition {partition} at offset"},
	{"fetch-inconsistent-topic-id", Notice, "AbstractFetcherThread", "3.1-4.3", "Received INCONSISTENT_TOPIC_ID from the leader for partition {partition}"},
	{"fetch-unknown-partition", Notice, "AbstractFetcherThread", "3.0-4.3", "Received {value} from the leader for partition {partition}"},
	{"follower-append-failed", Notice, "AbstractFetcherThread", "3.0-4.3", "Unexpected error occurred while processing data for partition {partition}"},
	{"fetcher-added", Notice, "AbstractFetcherManager", "3.0-4.3", "Added fetcher to broker"},
	{"fetcher-added", Notice, "ReplicaManager", "3.0-4.3", "Started fetchers as part of"},
	{"fetcher-removed", Notice, "AbstractFetcherManager", "3.0-4.3", "Removed fetcher for partitions"},
	{"fetcher-removed", Notice, "ReplicaManager", "3.0-4.3", "Stopped fetchers as part of"},
	{"connection-failed", Unreachable, "NetworkClient", "3.0-4.3", "Connection to node {*} could not be established"},
	{"connection-closed", Unreachable, "NetworkClient", "3.0-4.3", "Node {number} disconnected"},
	{"connection-closed", Notice, "NetworkClient", "3.1-4.3", "Client requested connection close from node"},
	{"connection-closed", Notice, "NetworkClient", "3.1-4.3", "Cancelled in-flight {word} request"},
	{"consumer-truncation", Notice, "SubscriptionState", "3.0-4.3", "Truncation detected for partition {partition}"},
}

var logTemplates = []Template{
	{"truncated", Truncated, "UnifiedLog", "3.0-4.3", "Truncating to offset {offset}"},
	{"truncation-no-effect", TruncationNoop, "UnifiedLog", "3.0-4.3", "Truncating to {offset} has no effect as the largest offset in the log is {lastOffset}"},
	{"truncated-below-high-watermark", TruncatedBelowHighWatermark, "UnifiedLog", "4.2-4.3", "[UnifiedLog] Truncating {future}{partition} to offset {offset} below high watermark {highWatermark}"},
	{"truncated-below-high-watermark", TruncatedBelowHighWatermark, "ReplicaFetcherThread", "3.0-4.1", "Truncating {future}{partition} to offset {offset} below high watermark {highWatermark}"},
	{"truncated-segments", Notice, "LogTruncation", "3.0-4.3", "Deleting segments as part of log truncation"},
	{"truncated-segments", Notice, "OffsetIndex", "3.0-4.3", "Truncated index {*} entries; position is now"},
	{"log-reset", LogReset, "UnifiedLog", "3.0-4.3", "Truncate and start at offset {offset}"},
	{"high-watermark-lowered", HighWatermarkLowered, "UnifiedLog", "3.0-4.3", "Non-monotonic update of high watermark from (offset={highWatermark}{*} to (offset={offset}{*}segment"},
	{"epoch-cache-conflict", Notice, "LeaderEpochFileCache", "3.0-4.3", "New epoch entry {*} caused truncation of conflicting entries"},
	{"epoch-cache-truncated", Notice, "LeaderEpochFileCache", "3.0-4.3", "Cleared entries {*} after truncating to"},
	{"log-created", LogCreated, "LogManager", "3.0-4.3", "Created log for partition {partition} in {folder} with properties{text}"},
	{"log-loaded", LogLoaded, "LogManager", "3.0-4.3", "Completed load of Log(dir={folder}, topicId={topicID}, topic={topic}, partition={index},{*}logStartOffset={startOffset}, logEndOffset={offset})"},
	{"log-loaded", LogLoaded, "LogManager", "3.0-4.3", "Completed load of Log(dir={folder}, topic={topic}, partition={index},{*}logStartOffset={startOffset}, logEndOffset={offset})"},
	{"remote-epochs-missing", Notice, "RemoteLogManager", "4.5-4.5", "The leader epoch cache of {partition} does not cover the remote log range"},
	{"segment-recovery", Notice, "LogLoader", "3.0-4.3", "Recovering unflushed segment"},
	{"log-corrupt", LogCorrupt, "LogLoader", "3.0-4.3", "Corruption found in segment {*}, truncating to offset {offset}"},
	{"log-corrupt", LogCorrupt, "LogLoader", "3.0-4.3", "Found invalid offset during recovery{*} with starting offset {offset}"},
	{"log-corrupt", LogCorrupt, "LogLoader", "3.0-4.3", "Deleting all segments because logEndOffset"},
	{"log-corrupt", Notice, "LogSegment", "3.0-4.3", "Found invalid messages in log segment"},
	{"log-corrupt", Notice, "LogSegment", "3.0-4.3", "Truncated {number} invalid bytes at the end of segment"},
	{"log-deleted", LogDeleted, "LogManager", "3.0-4.3", "Log for partition {partition} is renamed to {folder} and is scheduled for deletion"},
	// The files are removed later, when a new log may have the same name.
	{"log-deleted", Notice, "LogManager", "3.0-4.3", "Deleted log for partition {partition}"},
	{"log-stray", LogDeleted, "LogManager", "3.6-4.3", "Log for partition {partition} is marked as stray and renamed to {strayFolder}"},
	{"log-stray", LogDeleted, "LogManager", "3.7-4.3", "Log in {folder} marked stray and renamed to {strayFolder}"},
	{"log-stray", LogOrphaned, "LogManager", "3.0-4.3", "Found stray log dir Log(dir={folder}, topicId={topicID}, topic={topic}, partition={index},{*}logStartOffset={startOffset}, logEndOffset={offset}): the topicId"},
	{"log-stray", Notice, "LogManager", "3.0-4.3", "Found stray log dir"},
	{"log-stray", Notice, "LogManager", "3.6-4.3", "Loaded stray log:"},
	{"log-stray", Notice, "LogManager", "3.7-4.3", "The topicId does not exist in {*}, treat it as a stray log"},
	{"log-moved", LogMoved, "LogManager", "3.0-4.3", "The current replica is successfully replaced with the future replica for {partition}"},
	{"log-start-moved", LogStartMoved, "UnifiedLog", "3.0-4.3", "Incremented log start offset to {startOffset} due to"},
	{"log-start-moved", LocalStartMoved, "UnifiedLog", "3.6-4.3", "Incremented local log start offset to {startOffset} due to"},
	{"cleaning-started", CleaningStarted, "Cleaner", "3.0-4.3", "Cleaner {number}: Beginning cleaning of log {partition}"},
	{"segment-rolled", LogEndSeen, "LocalLog", "3.0-4.3", "Rolled new log segment at offset {offset} in"},
	{"producer-snapshot", LogEndSeen, "ProducerStateManager", "3.0-4.3", "Wrote producer snapshot at offset {offset} with"},
	{"producer-state-loaded", Notice, "UnifiedLog", "3.0-4.3", "Loading producer state till offset"},
	{"producer-state-loaded", Notice, "UnifiedLog", "3.0-4.3", "Reloading from producer snapshot"},
	{"producer-state-loaded", Notice, "UnifiedLog", "3.0-4.3", "Producer state recovery took"},
	{"producer-state-loaded", Notice, "ProducerStateManager", "3.0-4.3", "Loading producer state from snapshot file"},
}

var kraftTemplates = []Template{
	{"unclean-partition-change", PartitionChanged, "PartitionRegistration", "3.0-4.3", "UNCLEAN partition change for {partition} with topic ID {topicID}: {diff}"},
	{"partition-change", PartitionChanged, "PartitionRegistration", "3.0-4.3", "partition change for {partition} with topic ID {topicID}: {diff}"},
	{"unclean-election", UncleanElection, "PartitionChangeBuilder", "4.1-4.3", "Setting new leader for topicId {topicID}, partition {index} to {leader} using an unclean election. Previous partition: {previousState}, change record"},
	{"unclean-election", UncleanElection, "PartitionChangeBuilder", "3.2-4.0", "Setting new leader for topicId {topicID}, partition {index} to {leader} using an unclean election"},
	{"elr-election", Notice, "PartitionChangeBuilder", "3.7-4.3", "Setting new leader for topicId {topicID}, partition {index} to {leader} using ELR"},
	{"election", Notice, "PartitionChangeBuilder", "3.2-4.3", "Setting new leader for topicId {topicID}, partition {index} to {leader} using a clean election"},
	{"election", Notice, "PartitionChangeBuilder", "3.1-3.1", "Setting new leader for topicId {topicID}, partition {index} to {leader}{end}"},
	{"unclean-election", UncleanElection, "ReplicationControlManager", "3.9-4.3", "Triggering unclean leader election for offline partition {partition}"},
	{"election-failed", Notice, "ReplicationControlManager", "3.9-4.3", "Cannot trigger unclean leader election for offline partition {partition}"},
	{"topic-created", TopicCreated, "ReplicationControlManager", "3.6-4.3", "Replayed TopicRecord for topic {topic} with topic ID {topicID}"},
	{"topic-created", TopicCreated, "ReplicationControlManager", "3.0-3.5", "Created topic {topic} with topic ID {topicID}"},
	{"topic-deleted", TopicDeleted, "ReplicationControlManager", "3.6-4.3", "Replayed RemoveTopicRecord for topic {topic} with ID {topicID}"},
	{"topic-deleted", TopicDeleted, "ReplicationControlManager", "3.0-3.5", "Removed topic {topic} with ID {topicID}"},
	{"partition-created", PartitionCreated, "ReplicationControlManager", "3.6-4.3", "Replayed PartitionRecord for new partition {partition} with topic ID {topicID} and {registration}"},
	{"partition-created", PartitionCreated, "ReplicationControlManager", "3.0-3.5", "Created partition {partition} with topic ID {topicID} and {registration}"},
	{"partition-change", PartitionState, "ReplicationControlManager", "3.6-4.3", "Replayed PartitionRecord for existing partition {partition} with topic ID {topicID} and {registration}"},
	{"reassignment", PartitionChanged, "ReplicationControlManager", "3.0-4.3", "Replayed partition assignment change PartitionChangeRecord(partitionId={index}, topicId={topicID},{state} for topic {topicSentence}"},
	{"reassignment", Notice, "ReplicationControlManager", "3.0-4.3", "Successfully altered {number} out of {number} partition reassignment"},
	{"reassignment-completed", Notice, "ReplicationControlManager", "3.0-4.3", "Alter{word} request from node {broker} for {partition} completed the ongoing partition reassignment"},
	{"isr-update-rejected", Notice, "ReplicationControlManager", "3.0-4.3", "Rejecting Alter{*} from node {broker} for {partition} because"},
	{"elr-cleared", Notice, "ReplicationControlManager", "4.0-4.3", "Removed ELRs from 0 partitions"},
	{"elr-cleared", ELRCleared, "ReplicationControlManager", "4.0-4.3", "Removed ELRs from {number} partitions of topic {topicSentence}"},
	{"elr-cleared", ELRCleared, "ReplicationControlManager", "4.0-4.3", "Removed ELRs from {number} partitions in all topics"},
	{"session-expired", BrokerFenced, "ReplicationControlManager", "4.0-4.3", "Fencing broker {broker} at epoch {brokerEpoch} because its session has timed out"},
	{"session-expired", BrokerFenced, "ReplicationControlManager", "3.0-3.9", "Fencing broker {broker} because its session has timed out"},
	{"broker-fenced", BrokerFenced, "ClusterControlManager", "3.6-4.3", registrationChange + "fenced=1"},
	{"broker-unfenced", BrokerUnfenced, "ClusterControlManager", "3.6-4.3", registrationChange + "fenced=-1"},
	{"controlled-shutdown", ControlledShutdown, "ClusterControlManager", "3.6-4.3", registrationChange + "fenced=0, inControlledShutdown=1"},
	{"broker-fenced", BrokerFenced, "ClusterControlManager", "3.0-3.2", "Fenced broker: FenceBrokerRecord(id={broker}, epoch={brokerEpoch})"},
	{"broker-unfenced", BrokerUnfenced, "ClusterControlManager", "3.0-3.2", "Unfenced broker: UnfenceBrokerRecord(id={broker}, epoch={brokerEpoch})"},
	{"broker-unfenced", BrokerUnfenced, "BrokerHeartbeatManager", "3.0-4.3", "The request from broker {broker} to unfence has been granted"},
	{"controlled-shutdown", ControlledShutdown, "BrokerHeartbeatManager", "3.0-4.3", "Unfenced broker {broker} has requested and been granted a controlled shutdown"},
	{"controlled-shutdown", BrokerFenced, "BrokerHeartbeatManager", "3.0-4.3", "Unfenced broker {broker} has requested and been granted an immediate shutdown"},
	{"controlled-shutdown", BrokerFenced, "BrokerHeartbeatManager", "3.0-4.3", "The request from broker {broker} to shut down has been granted"},
	{"controlled-shutdown", Notice, "ReplicationControlManager", "3.0-4.3", "enterControlledShutdown[{broker}]: changing"},
	{"broker-fenced", Notice, "ReplicationControlManager", "3.0-4.3", "handleBrokerFenced: changing"},
	{"broker-unfenced", Notice, "ReplicationControlManager", "3.0-4.3", "handleBrokerUnfenced: changing"},
	{"unclean-shutdown-detected", Notice, "ReplicationControlManager", "3.8-4.3", "handleBrokerUncleanShutdown: changing"},
	{"broker-registered", BrokerRegistered, "ClusterControlManager", "3.6-4.3", "Replayed initial RegisterBrokerRecord for broker {number}: " + registerBroker},
	{"broker-registered", BrokerRegistered, "ClusterControlManager", "3.6-4.3", "Replayed RegisterBrokerRecord establishing a new incarnation of broker {number}: " + registerBroker},
	{"broker-registered", BrokerRegistered, "ClusterControlManager", "3.0-3.5", "Registered new broker: " + registerBroker},
	{"broker-registered", BrokerRegistered, "ClusterControlManager", "3.0-3.5", "Re-registered broker id {number}: " + registerBroker},
	{"broker-registered", Notice, "ClusterControlManager", "3.9-4.3", "No previous registration found for broker {broker}"},
	{"broker-registered", Notice, "ClusterControlManager", "3.9-4.3", "Registering a new incarnation of broker {broker}"},
	{"broker-unregistered", BrokerUnregistered, "ClusterControlManager", "3.6-4.3", "Replayed UnregisterBrokerRecord(brokerId={broker}"},
	{"broker-unregistered", BrokerUnregistered, "ClusterControlManager", "3.0-3.5", "Unregistered broker: UnregisterBrokerRecord(brokerId={broker}"},
	{"controller-elected", ControllerElected, "QuorumController", "3.0-4.3", "Becoming the active controller at epoch"},
	// A migration from ZooKeeper also begins with an empty metadata log.
	{"metadata-empty", Notice, "QuorumController", "3.6-3.9", "Performing controller activation. The metadata log appears to be empty.{*}pre-migration mode"},
	{"metadata-empty", MetadataEmpty, "QuorumController", "3.6-4.3", "Performing controller activation. The metadata log appears to be empty"},
	{"metadata-empty", MetadataEmpty, "QuorumController", "3.3-3.5", "The metadata log appears to be empty"},
	{"config-changed", ConfigChanged, "ConfigurationControlManager", "3.6-4.3", "Replayed ConfigRecord for ConfigResource({resource}) which set configuration {name} to {text}"},
	{"config-changed", ConfigChanged, "ConfigurationControlManager", "3.0-3.5", "ConfigResource({resource}): set configuration {name} to {text}"},
	{"feature-changed", FeatureChanged, "FeatureControlManager", "3.6-4.3", "Replayed a FeatureLevelRecord setting feature {name} to {value}"},
	{"feature-changed", FeatureChanged, "FeatureControlManager", "3.6-4.3", "Replayed a FeatureLevelRecord removing feature {name}"},
	{"feature-changed", FeatureChanged, "FeatureControlManager", "3.6-4.3", "Replayed a FeatureLevelRecord setting metadata{*}version to {metadataVersion}"},
	{"feature-changed", FeatureChanged, "FeatureControlManager", "3.3-3.5", "Setting metadata{*}version to {metadataVersion}"},
}

const (
	registrationChange = "Replayed BrokerRegistrationChangeRecord modifying the registration for broker {broker}: {*}brokerEpoch={brokerEpoch}, "
	registerBroker     = "RegisterBrokerRecord(brokerId={broker},{*}incarnationId={value}, brokerEpoch={brokerEpoch}"
)

var zooKeeperTemplates = []Template{
	{"partition-created", PartitionCreated, "PartitionStateMachine", "3.0-3.9", "Changed partition {partition} from NewPartition to OnlinePartition with state {registration}"},
	{"election", PartitionChanged, "PartitionStateMachine", "3.0-3.9", "Changed partition {partition} from {word} to OnlinePartition with state {election}"},
	{"partition-created", PartitionState, "PartitionStateMachine", "3.0-3.9", "Changed partition {partition} state from {word} to NewPartition with assigned replicas {replicas}"},
	{"partition-change", Notice, "PartitionStateMachine", "3.0-3.9", "Changed partition {partition} state from"},
	{"partition-change", PartitionChanged, "ReplicaStateMachine", "3.0-3.9", "Partition {partition} state changed to {registration} after removing replica {broker} from the ISR"},
	{"election-failed", Notice, "PartitionStateMachine", "3.0-3.9", "Controller {number} epoch {number} failed to change state for partition {partition}"},
	{"election-requested", Notice, "KafkaController", "3.0-3.9", "Starting replica leader election ({value}) for partitions"},
	{"reassignment", PartitionChanged, "KafkaController", "3.0-3.9", "Successfully updated assignment of partition {partition} to {state}"},
	{"topic-deleted", TopicDeleted, "TopicDeletionManager", "3.0-3.9", "Deletion of topic {topic} successfully completed"},
	{"broker-fenced", BrokerFenced, "KafkaController", "3.0-3.9", "Broker failure callback for {broker}{end}"},
	{"broker-fenced", Notice, "KafkaController", "3.0-3.9", "Broker failure callback for {number},"},
	{"broker-unfenced", BrokerUnfenced, "KafkaController", "3.0-3.9", "New broker startup callback for {broker}{end}"},
	{"broker-unfenced", Notice, "KafkaController", "3.0-3.9", "New broker startup callback for {number},"},
	{"controlled-shutdown", ControlledShutdown, "KafkaController", "3.0-3.9", "Shutting down broker {broker}"},
	{"controller-elected", ControllerElected, "KafkaController", "3.0-3.9", "Ready to serve as the new controller with epoch"},
	{"broker-registered", BrokerRegistered, "KafkaZkClient", "3.0-3.9", "Registered broker {self} at path {*}(broker epoch): {brokerEpoch}"},
	{"config-changed", ConfigReplaced, "ZkConfigManager", "3.0-3.9", "Processing override for entityPath: topics/{topic} with config:{text}"},
	{"config-changed", ConfigReplaced, "ZkConfigManager", "3.0-3.9", "Processing override for entityPath: brokers/{broker} with config:{text}"},
	{"config-changed", ConfigReplaced, "ZkConfigManager", "3.0-3.9", "Processing override for entityPath: brokers/<default> with config:{text}"},
	{"config-changed", Notice, "KafkaController", "3.0-3.9", "Unclean leader election has been enabled"},
	{"controlled-shutdown", Notice, "KafkaServer", "3.0-3.9", "Starting controlled shutdown"},
	{"node-started", Started, "KafkaServer", "3.0-3.9", "[KafkaServer] started{end}"},
	{"node-stopping", Stopping, "KafkaServer", "3.0-3.9", "[KafkaServer] shutting down{end}"},
	{"node-stopped", Stopped, "KafkaServer", "3.0-3.9", "[KafkaServer] shut down completed"},
	{"node-starting", Starting, "KafkaServer", "3.0-3.9", "Connecting to zookeeper on"},
}

var nodeTemplates = []Template{
	{"node-starting", Starting, "BrokerServer", "3.0-4.3", "Starting broker{end}"},
	{"node-starting", BrokerStarting, "BrokerServer", "3.1-4.3", "[BrokerServer] Transition from SHUTDOWN to STARTING"},
	{"node-starting", Starting, "ControllerServer", "3.0-4.3", "Starting controller{end}"},
	{"node-starting", ClusterID, "KafkaServer", "3.0-3.9", "Cluster ID = {value}"},
	{"node-starting", ClusterID, "BrokerLifecycleManager", "3.0-4.3", "Incarnation {word} of broker {number} in cluster {value}"},
	{"node-starting", ClusterID, "QuorumController", "3.3-4.3", "Creating new QuorumController with clusterId {value}"},
	{"node-started", Started, "KafkaRaftServer", "3.0-4.3", "Kafka Server started"},
	{"node-stopping", Stopping, "LoggingSignalHandler", "3.0-4.3", "Terminating process due to signal"},
	{"node-stopping", Stopping, "BrokerServer", "3.0-4.3", "[BrokerServer] shutting down{end}"},
	{"node-stopping", Stopping, "ControllerServer", "3.0-4.3", "[ControllerServer] shutting down{end}"},
	{"node-stopped", Stopped, "BrokerServer", "3.0-4.3", "[BrokerServer] shut down completed"},
	{"broker-registered", BrokerRegistered, "BrokerLifecycleManager", "3.0-4.3", "Successfully registered broker {self} with broker epoch {brokerEpoch}"},
	{"registration-failed", Notice, "BrokerLifecycleManager", "3.0-4.3", "Unable to register broker {self}"},
	{"registration-failed", Notice, "BrokerLifecycleManager", "3.0-4.3", "Unable to register the broker because"},
	{"heartbeat-failed", Notice, "BrokerLifecycleManager", "3.0-4.3", "Unable to send a heartbeat because"},
	{"broker-unfenced", UnfenceSeen, "BrokerLifecycleManager", "3.0-4.3", "The broker has been unfenced"},
	{"controlled-shutdown", Notice, "BrokerLifecycleManager", "3.0-4.3", "Beginning controlled shutdown"},
	{"controlled-shutdown", Notice, "BrokerLifecycleManager", "3.0-4.3", "The broker is in PENDING_CONTROLLED_SHUTDOWN state"},
	{"controlled-shutdown", ShutdownGranted, "BrokerLifecycleManager", "3.1-4.3", "The controller has asked us to exit controlled shutdown"},
	{"clean-start", CleanStart, "LogManager", "3.5-4.3", "Skipping recovery of {number} logs from {dir} since clean shutdown file was found"},
	{"clean-start", CleanStart, "LogManager", "3.0-3.4", "Skipping recovery for all logs in {dir} since clean shutdown file was found"},
	{"unclean-start", UncleanStart, "LogManager", "3.5-4.3", "Recovering {number} logs from {dir} since no clean shutdown file was found"},
	{"unclean-start", UncleanStart, "LogManager", "3.0-3.4", "Attempting recovery for all logs in {dir} since no clean shutdown file was found"},
	{"unclean-start", Notice, "LogManager", "3.5-4.3", "Loaded {number} logs in {*}(unclean log dirs"},
	{"empty-start", EmptyStart, "LogManager", "3.5-4.3", "No logs found to be loaded in {dir}"},
	{"empty-start", EmptyStart, "LogManager", "3.0-4.3", "Loaded 0 logs in"},
	{"no-broker-epoch", Notice, "LogManager", "3.7-4.3", "Unable to read the broker epoch in"},
	{"log-dir-failed", LogDirFailed, "LogManager", "3.0-4.3", "Stopping serving logs in dir {dir}"},
	{"log-dir-failed", Notice, "ReplicaManager", "3.0-4.3", "Stopping serving replicas in dir"},
	{"log-dir-failed", Notice, "LogManager", "3.0-4.3", "Shutdown broker because all log dirs in"},
	{"version", Version, "AppInfoParser", "3.0-4.3", "Kafka version: {value}"},
	{"config-dump", ConfigDump, "AbstractConfig", "3.0-4.3", "KafkaConfig values:"},
	{"config-changed", ConfigReplaced, "DynamicConfigPublisher", "3.2-4.3", "Updating topic {topic} with new configuration :{text}"},
	{"config-changed", ConfigReplaced, "DynamicConfigPublisher", "3.2-4.3", "Updating cluster configuration :{text}"},
	{"config-changed", ConfigReplaced, "DynamicConfigPublisher", "3.4-4.3", "Updating node {broker} with new configuration :{text}"},
	{"config-changed", ConfigReplaced, "BrokerMetadataPublisher", "3.2-3.3", "Updating broker {broker} with new configuration :{text}"},
	{"feature-changed", FeatureChanged, "BrokerMetadataPublisher", "3.3-4.3", "Publishing initial metadata at offset {*} with metadata.version {metadataVersion}"},
}

// traceTemplates are the DEBUG and TRACE messages of a detailed recording.
var traceTemplates = []Template{
	{"replication-trace", Appended, "UnifiedLog", "4.0-4.3", "Appended message set with last offset: {lastOffset}, first offset: {startOffset}, next offset: {offset}"},
	{"replication-trace", FetchRecorded, "Partition", "3.0-4.3", "Recorded replica {broker} log end offset (LEO) position {offset}"},
	{"replication-trace", HighWatermarkRaised, "Partition", "3.0-4.3", "High watermark updated from (offset={highWatermark}{*} to (offset={offset}"},
	{"replication-trace", FetchEmpty, "ReplicaFetcherThread", "3.0-4.3", "Follower has replica log end offset {offset} after appending 0 bytes of messages for partition {partition}"},
	{"replication-trace", FetchAppended, "ReplicaFetcherThread", "3.0-4.3", "Follower has replica log end offset {offset} after appending {number} bytes of messages for partition {partition}"},
	{"replication-trace", HighWatermarkFetched, "ReplicaFetcherThread", "3.4-4.3", "Follower received high watermark {highWatermark} from the leader and updated replica high watermark to {offset} for partition {partition}"},
	{"replication-trace", HighWatermarkFetched, "ReplicaFetcherThread", "3.4-4.3", "Follower received high watermark {highWatermark} from the leader but did not update replica high watermark for partition {partition}"},
	{"replication-trace", ExpandProposed, "Partition", "3.1-4.3", "Submitting ISR state change PendingExpandIsr(newInSyncReplicaId={broker}"},
	{"replication-trace", ShrinkProposed, "Partition", "3.1-4.3", "Submitting ISR state change PendingShrinkIsr(outOfSyncReplicaIds={removing}"},
	{"replication-trace", ISRResponseIgnored, "Partition", "3.0-4.3", "Ignoring failed ISR update"},
	{"replication-trace", ProduceCompleted, "RequestChannel", "3.0-4.3", `Completed request:{*}"PRODUCE"{*}"acks":{value},{*}"baseOffset":{startOffset}`},
}

// legacyTemplates are the older wordings that incident reports often quote.
var legacyTemplates = []Template{
	// The parser removes the partition's name from the start of these two.
	{"become-leader", BecomeLeader, "Partition", "2.4-2.5", "[Partition] starts at leader epoch {leaderEpoch} from offset {offset} with high watermark {highWatermark}. Previous leader epoch was {previousLeaderEpoch}"},
	{"become-leader", BecomeLeader, "Partition", "0.11-2.3", "[Partition] starts at Leader Epoch {leaderEpoch} from offset {offset}. Previous Leader Epoch was: {previousLeaderEpoch}"},
	{"isr-shrink", ISRShrink, "Partition", "0.8-0.10", "Shrinking ISR for partition {partition} from {previousISR} to {isr}"},
	{"isr-shrink", ISRShrink, "Partition", "0.11-2.1", "Shrinking ISR from {previousISR} to {isr}{end}"},
	{"isr-expand", ISRUpdated, "Partition", "0.8-0.10", "Expanding ISR for partition {partition} from {previousISR} to {isr}"},
	{"isr-expand", ISRUpdated, "Partition", "0.11-2.7", "Expanding ISR from {previousISR} to {isr}"},
	{"truncated", Truncated, "Log", "0.8-1.0", "Truncating log {partition} to offset {offset}"},
	{"truncation-no-effect", TruncationNoop, "Log", "0.11-1.0", "Truncating {partition} to {offset} has no effect as the largest offset in the log is {lastOffset}"},
	{"truncation-epoch-unknown", Notice, "ReplicaFetcherThread", "0.11-2.0", "Based on follower's leader epoch, leader replied with an unknown offset in {partition}"},
	{"role-transition", Notice, "ReplicaManager", "0.8-2.5", "Truncated logs and checkpointed recovery boundaries for partition {partition}"},
	{"truncate-to-leader-end", AheadOfLeader, "ReplicaFetcherThread", "0.8-0.11", "Replica {self} for partition {partition} reset its fetch offset from {endOffset} to current leader {leader}'s latest offset {offset}"},
	{"log-reset", LogReset, "ReplicaFetcherThread", "0.8-0.11", "Replica {self} for partition {partition} reset its fetch offset from {endOffset} to current leader {leader}'s start offset {offset}"},
	{"truncation-refused", AheadOfLeader, "ReplicaFetcherThread", "0.10-0.11", "Exiting because log truncation is not allowed for partition {partition}, current leader {leader}'s latest offset {offset} is less than replica {self}'s latest offset {endOffset}"},
	{"truncation-refused", AheadOfLeader, "ReplicaFetcherThread", "1.0-2.0", "Exiting because log truncation is not allowed for partition {partition}, current leader's latest offset {offset} is less than replica's latest offset {endOffset}"},
	{"log-loaded", LogLoaded, "Log", "1.1-2.5", "Completed load of log with {number} segments, log start offset {startOffset} and log end offset {offset}"},
	{"log-loaded", LogLoaded, "Log", "0.8-1.0", "Completed load of log {partition} with {*}log end offset {offset}"},
	{"unclean-election", UncleanElection, "OfflinePartitionLeaderSelector", "0.8-0.11", "No broker in ISR is alive for {partition}. Elect leader {leader} from live brokers"},
}
