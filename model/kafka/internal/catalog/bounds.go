package catalog

import (
	"strconv"

	"mc/internal/wording"
	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// Unbounded is the value of lag_timeouts that means no limit.
const Unbounded = 15

// Bounds are the constants that limit faults and other events.
var Bounds = declare(model.OfBounds, []Entry{
	{
		Name: "kills", Alias: "process_crashes",
		Doc:     "Maximum number of process crashes. A process crash loses no records, because unflushed records survive in the page cache.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Crashes }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Kills },
		Default: "0",
		Noun:    wording.Noun{"process crash", "process crashes"},
		Without: "process crashes",
	},
	{
		Name: "lossy_crashes", Alias: "power_failures",
		Doc:     "Maximum number of power failures. A power failure loses unflushed records.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().PowerFailures }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.LossyCrashes },
		Default: "0",
		Noun:    wording.Noun{"power failure", "power failures"},
		Without: "power failures",
	},
	{
		Name: "clean_stops", Alias: "controlled_shutdowns",
		Doc: "Maximum number of controlled shutdowns. In a controlled shutdown, the controller moves leadership away from a " +
			"broker before the broker stops.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().ControlledShutdowns }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.CleanStops },
		Default: "0",
		Noun:    wording.Noun{"controlled shutdown", "controlled shutdowns"},
		Without: "controlled shutdowns",
	},
	{
		Name: "fences", Alias: "session_expirations",
		Doc:     "Maximum number of times that a broker's session expires, which makes the controller fence the broker.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().SessionExpirations }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Fences },
		Default: "1",
		Noun:    wording.Noun{"broker session expiration", "broker session expirations"},
		Without: "expired sessions",
	},
	{
		Name: "unfences", Alias: "session_recoveries",
		Doc:     "Maximum number of times that a fenced broker resumes heartbeats without restarting.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().SessionRecoveries }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Unfences },
		Default: "1",
		Noun:    wording.Noun{"return of a fenced broker", "returns of a fenced broker"},
		Without: "recoveries from an expired session",
		Implied: func(p *config) bool {
			b := p.Bounds()
			return b.SessionRecoveries.Limit >= b.SessionExpirations.Limit && !b.ControlledShutdowns.Enabled()
		},
		Moot: func(p *config) bool { return !p.Bounds().SessionExpirations.Enabled() },
	},
	{
		Name: "elections", Alias: "planned_elections",
		Doc:     "Maximum number of leader elections that no failure causes, such as preferred leader elections.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().PlannedElections }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Elections },
		Default: "0",
		Noun:    wording.Noun{"operator-triggered election", "operator-triggered elections"},
		Without: "operator-triggered elections",
		Implied: func(p *config) bool { return p.Bounds().PlannedElections.Limit >= uint8(p.Bounds().MaxLeaderEpoch) },
	},
	{
		Name: "unclean_elections",
		Doc: "Maximum number of unclean elections, in which the controller elects a broker that may lack committed records. A " +
			"value above 0 enables unclean leader election.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().UncleanElections }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.UncleanElections },
		Default: "0",
		Needs:   []string{"unclean_setting_ignored=off"},
		Noun:    wording.Noun{"unclean election", "unclean elections"},
		Without: "unclean elections",
		Implied: func(p *config) bool { return p.Bounds().UncleanElections.Limit >= uint8(p.Bounds().MaxLeaderEpoch) },
		Moot:    func(p *config) bool { return p.UncleanSettingIgnored },
		Values: map[string]Phrases{
			"0": {
				Cause: "An unclean election chooses a leader that lacks committed records",
				Fix: "with unclean.leader.election.enable=false, the controller must leave the partition offline rather than elect an " +
					"out-of-sync replica",
				Prevents: "A replica that lacks committed records cannot be elected; the partition stays offline instead " +
					"(unclean.leader.election.enable=false).",
			},
		},
	},
	{
		Name:    "min_isr_changes",
		Doc:     "Maximum number of times that an operator changes min.insync.replicas.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().MinIsrChanges }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.MinIsrChanges },
		Default: "0",
		Noun:    wording.Noun{"change of min.insync.replicas", "changes of min.insync.replicas"},
		Without: "changes of min.insync.replicas",
	},
	{
		Name: "reassignments",
		Doc: "Maximum number of partition reassignments. By default, each reassignment removes one replica and adds none. To " +
			"add replicas too, turn on multi-step reassignments (`reassignment=process`).",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Reassignments }, protocol.MaxBrokers),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Reassignments },
		Default: "0",
		Noun:    wording.Noun{"reassignment", "reassignments"},
		Without: "reassignments",
	},
	{
		Name: "cancels", Alias: "reassignment_cancellations",
		Doc:     "Maximum number of reassignments canceled while in progress.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Cancellations }, protocol.MaxBrokers),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Cancels },
		Default: "0",
		Needs:   []string{withStepwiseReassignment},
		Noun:    wording.Noun{"canceled reassignment", "canceled reassignments"},
		Without: "canceled reassignments",
		Moot:    func(p *config) bool { return !p.Reassigns || !p.Bounds().Reassignments.Enabled() },
	},
	{
		Name:    "lag_timeouts",
		Doc:     "Maximum number of times that a follower exceeds replica.lag.time.max.ms. The value 15 means no limit.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().LagTimeouts }, Unbounded),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.LagTimeouts },
		Default: "1",
		// Before KAFKA-7152, unlimited timeouts give infinitely many states.
		Compared: model.Compared{If: strconv.Itoa(Unbounded), Use: "2"},
		Noun:     wording.Noun{"follower lag timeout", "follower lag timeouts"},
		Without:  "lagging followers",
		Implied:  func(p *config) bool { return p.Bounds().LagTimeouts.Limit == Unbounded },
	},
	{
		Name: "checkpoints",
		Doc: "Maximum number of times that a broker saves its high watermark to disk. If this limit is above 0, a crashed " +
			"broker restarts with the high watermark that it last saved.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Checkpoints }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Checkpoints },
		Default: "0",
		Noun:    wording.Noun{"high watermark checkpoint", "high watermark checkpoints"},
		Without: "high watermark checkpoints",
	},
	{
		Name: "early_checkpoints",
		Doc: "Maximum number of early checkpoints. In an early checkpoint, a restarted broker rewrites its high watermark " +
			"checkpoint file before it knows its partitions. If `checkpoint_drops_unhosted` is on, that rewrite erases the " +
			"partition's saved high watermark.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().EarlyCheckpoints }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.EarlyCheckpoints },
		Default: "0",
		Needs:   []string{"checkpoints"},
		Noun:    wording.Noun{"early checkpoint", "early checkpoints"},
		Without: "checkpoints before a partition is hosted",
		Moot:    func(p *config) bool { return !p.CheckpointDropsUnhosted || !p.Tracks().HWCheckpoint },
	},
	{
		Name:    "flushes",
		Doc:     "Maximum number of times that a broker flushes its log to disk. Flushed records survive a power failure.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Flushes }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Flushes },
		Default: "0",
		Needs:   []string{"lossy_crashes or loading_crashes"},
		Noun:    wording.Noun{"log flush", "log flushes"},
		Without: "flushes",
		Moot:    func(p *config) bool { return !p.CanLosePower() },
	},
	{
		Name: "loading_crashes", Alias: "power_failures_during_load",
		Doc:     "Maximum number of power failures that hit a broker while it loads its logs at startup.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().PowerFailuresDuringLoad }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.LoadingCrashes },
		Default: "0",
		Needs:   []string{withRestarts + " or out_of_range=halt"},
		Noun:    wording.Noun{"power failure during startup", "power failures during startup"},
		Without: "power failures during startup",
		Moot:    func(p *config) bool { return !p.CanStop() },
	},
	{
		Name:    "dir_failures",
		Doc:     "Maximum number of I/O errors in the replica's log directory, at run time or during log loading.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().DirFailures }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.DirFailures },
		Default: "0",
		Noun:    wording.Noun{"log directory failure", "log directory failures"},
		Without: "log directory failures",
	},
	{
		Name: "half_appends", Alias: "failed_appends",
		Doc:     "Maximum number of appends that fail after the record is written to the segment file.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().FailedAppends }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.HalfAppends },
		Default: "0",
		Noun:    wording.Noun{"failed append", "failed appends"},
		Without: "failed appends",
	},
	{
		Name: "lost_answers", Alias: "lost_isr_responses",
		Doc: "Maximum number of lost AlterPartition requests or responses. If `zk_retry_conflicts_with_own_write` is on, " +
			"ZooKeeper's response to an ISR write can also be lost, and counts toward this limit.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().LostIsrResponses }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.LostAnswers },
		Default: "0",
		Needs:   []string{withAlterPartition + " or cas_retry_sees_own_write=on"},
		Noun:    wording.Noun{"lost ISR update message", "lost ISR update messages"},
		Without: "lost AlterPartition responses",
		Moot:    func(p *config) bool { return p.IsrUpdate == protocol.ViaZooKeeper && !p.CasRetrySeesOwnWrite },
	},
	{
		Name: "controller_failovers",
		Doc: "Maximum number of times that the controller fails over in the middle of a leader election. In such a failover, " +
			"the controller is replaced before it writes the election result to ZooKeeper.",
		Field:    bound(func(p *config) *protocol.Bound { return &p.Bounds().ControllerFailovers }, 15),
		Counter:  func(c *protocol.EventCounts) *uint8 { return &c.Failovers },
		Default:  "0",
		Needs:    []string{withZooKeeperIsr},
		Noun:     wording.Noun{"controller failover", "controller failovers"},
		Without:  "controller failovers",
		Moot:     func(p *config) bool { return p.IsrUpdate != protocol.ViaZooKeeper },
		Unlisted: func(p *config) bool { return bothInterventions(p) && p.IsrUpdate != protocol.ViaZooKeeper },
	},
	{
		Name: "log_swaps", Alias: "log_dir_moves",
		Doc:     "Maximum number of times that a broker moves its replica to another of its log directories.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().LogDirMoves }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.LogSwaps },
		Default: "0",
		Needs:   []string{"swap_keeps_epoch=off"},
		Noun:    wording.Noun{"log directory move", "log directory moves"},
		Without: "moves between log directories",
		Moot:    func(p *config) bool { return p.SwapKeepsEpoch },
	},
	{
		Name:    "reads",
		Doc:     "Maximum total number of consumer reads and ListOffsets requests.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Reads }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Reads },
		Default: "0",
		Noun:    wording.Noun{"client read", "client reads"},
		Without: "consumers",
	},
	{
		Name:    "produce_timeouts",
		Doc:     "Maximum number of acks=all requests that time out.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().ProduceTimeouts }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.ProduceTimeouts },
		Default: "0",
		Noun:    wording.Noun{"Produce timeout", "Produce timeouts"},
		Without: "produce timeouts",
		Moot:    func(p *config) bool { return p.TrackAcks == protocol.AcksOff },
	},
	{
		Name:    "retries",
		Doc:     "Maximum number of producer retries after an error or a lost response.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Retries }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Retries },
		Default: "0",
		Needs:   []string{"acks=all|1|any"},
		Noun:    wording.Noun{"producer retry", "producer retries"},
		Without: "producer retries",
	},
	{
		Name: "markers", Alias: "transaction_markers",
		Doc: "Maximum number of markers that the transaction coordinator writes to end transactions. A value above 0 makes the " +
			"producer transactional and adds the coordinator to the model.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().TransactionMarkers }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Markers },
		Default: "0",
		Needs:   []string{"track_acks=with-hw|separate"},
		Noun:    wording.Noun{"transaction marker", "transaction markers"},
		Without: "transactions",
		Moot:    func(p *config) bool { return p.TrackAcks == protocol.AcksOff },
	},
	{
		Name:    "fetcher_failures",
		Doc:     "Maximum number of errors in replica fetcher threads. Errors on other partitions that share the fetcher thread count too.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().FetcherFailures }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.FetcherFailures },
		Default: "0",
		Noun:    wording.Noun{"replica fetcher error", "replica fetcher errors"},
		Without: "fetcher failures",
	},
	{
		Name:    "deletes",
		Doc:     "Maximum number of DeleteRecords requests. A request can delete only records below the high watermark.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Deletes }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Deletes },
		Default: "0",
		Needs:   []string{"log_start_replicated"},
		Noun:    wording.Noun{"DeleteRecords request", "DeleteRecords requests"},
		Without: "deleted records",
		Moot:    func(p *config) bool { return !p.LogStartReplicated },
	},
	{
		Name:    "retentions",
		Doc:     "Maximum number of times that retention deletes a broker's oldest records.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().Retentions }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Retentions },
		Default: "0",
		Noun:    wording.Noun{"deletion by retention", "deletions by retention"},
		Without: "retention",
	},
	{
		Name: "copies", Alias: "remote_segment_copies",
		Doc: "Maximum number of segments copied to remote storage. If this limit is above 0, retention deletes local segments " +
			"and remote segments separately.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().RemoteCopies }, protocol.MaxRemoteSegments),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.Copies },
		Default: "0",
		Needs:   []string{"remote_storage"},
		Noun:    wording.Noun{"upload to remote storage", "uploads to remote storage"},
		Without: "copies to remote storage",
		Moot:    func(p *config) bool { return !p.RemoteStorage },
	},
	{
		Name:    "controller_errors",
		Doc:     "Maximum number of AlterPartition requests that fail with a retriable error.",
		Field:   bound(func(p *config) *protocol.Bound { return &p.Bounds().ControllerErrors }, 15),
		Counter: func(c *protocol.EventCounts) *uint8 { return &c.ControllerErrors },
		Default: "0",
		Needs:   []string{withAlterPartition, "proposal_after_error=dropped|stuck"},
		Noun:    wording.Noun{"AlterPartition error", "AlterPartition errors"},
		Without: "controller errors",
		Moot: func(p *config) bool {
			return p.IsrUpdate == protocol.ViaZooKeeper || p.OnError == protocol.ErrorRetries
		},
		Unlisted: func(p *config) bool { return bothInterventions(p) && p.IsrUpdate == protocol.ViaZooKeeper },
	},
	{
		Name: "admin_unclean_elections",
		Doc: "Maximum number of unclean elections that an operator requests for an offline partition. These elections do not " +
			"depend on unclean.leader.election.enable.",
		Field:    bound(func(p *config) *protocol.Bound { return &p.Bounds().AdminUncleanElections }, 15),
		Counter:  func(c *protocol.EventCounts) *uint8 { return &c.AdminElections },
		Default:  "0",
		Noun:     wording.Noun{"manual unclean election", "manual unclean elections"},
		Without:  "unclean elections by an operator",
		Unlisted: func(p *config) bool { return !p.Bounds().AdminUncleanElections.Enabled() },
	},
	{
		Name: "disk_replacements",
		Doc: "Maximum number of times that a broker gets an empty disk. The broker loses all its records, including flushed " +
			"ones. Any property that makes an exception for power failures makes the same exception for disk replacements.",
		Field:    bound(func(p *config) *protocol.Bound { return &p.Bounds().DiskReplacements }, 15),
		Counter:  func(c *protocol.EventCounts) *uint8 { return &c.DiskReplacements },
		Default:  "0",
		Noun:     wording.Noun{"disk replacement", "disk replacements"},
		Without:  "disk replacements",
		Unlisted: func(p *config) bool { return !p.Bounds().DiskReplacements.Enabled() },
	},
})

// bothInterventions reports whether an operator can both replace disks and force elections.
// A model lists at most 32 bounds, so it then omits one that its protocol cannot use.
func bothInterventions(p *config) bool {
	return p.Bounds().AdminUncleanElections.Enabled() && p.Bounds().DiskReplacements.Enabled()
}
