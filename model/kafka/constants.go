package kafka

import (
	"fmt"
	"strings"

	"mc/model"
)

// sizes are the constants that size the system.
var sizes = []setting{
	bound("replicas", func(p *Protocol) *int { return &p.Brokers }, 3, 1, MaxBrokers,
		"Number of brokers, each with one replica of the partition."),
	bound("initial_replicas", func(p *Protocol) *int { return &p.firstBrokers }, 0, 0, MaxBrokers,
		"Number of replicas in the initial assignment. For example, 2 assigns the partition to brokers b1 and b2. With the value 0, every broker starts with a replica.").needing(asProcess),
	bound("min_insync_replicas", func(p *Protocol) *int { return &p.MinIsr }, 2, 1, MaxBrokers,
		"Minimum ISR size at which the leader accepts acks=all writes."),
	bound("broker_min_insync_replicas", func(p *Protocol) *int { return &p.BrokerMinIsr }, 0, 0, MaxBrokers,
		"Overrides min.insync.replicas on the brokers only, so that they disagree with the controller (KAFKA-16540). With the value 0, the brokers use the same min.insync.replicas as the controller."),
	bound("records", func(p *Protocol) *uint8 { return &p.records }, 1, 0, Capacity,
		"Maximum number of records that producers send."),
	bound("fetch_records", func(p *Protocol) *Offset { return &p.fetchRecords }, 1, 1, Capacity,
		"Maximum number of records in one fetch response."),
	epochs(bound("max_leader_epoch", func(p *Protocol) *Epoch { return &p.maxLeaderEpoch }, 2, 0, MaxLeaderEpoch,
		"Highest leader epoch that the search explores. This bound limits the number of leader changes.")),
}

// options are the choices that are no part of any protocol.
var options = []setting{
	choice("acks", "all", "all | 1 | 0 | any", (*Protocol).acceptAcks, "The acks setting of Produce requests. With `any`, each request can use acks=all, acks=1 or acks=0.").
		spelled("-1", "all"),
	choice("track_acks", "off", "off | with-hw | separate", func(p *Protocol, v int) { p.TrackAcks = TrackAcks(v) },
		"Selects how the model tracks acknowledgments of acks=all writes. With `off`, the model does not track "+
			"acknowledgments. With `with-hw`, the leader acknowledges a write in the same step that advances the high watermark. With "+
			"`separate`, the leader commits a write in one step and acknowledges the write in a later step."),
	choice("numbers", "kept", "kept | renumbered | sliding", func(p *Protocol, v int) { p.Numbers = Numbers(v) },
		"Selects whether the model renumbers partition epochs and offsets to keep them small. Without renumbering, "+
			"endless writes or ISR changes produce infinitely many states, and a liveness check cannot finish. With `kept`, the model does not renumber epochs or offsets. With `renumbered`, the model maps partition "+
			"epochs to small numbers and preserves their order. With `sliding`, the model renumbers partition epochs and also forgets the oldest records. The model discards a record once every replica's high watermark has passed it. "+
			"The limit on the number of records ignores discarded records, so producers can keep writing."),
	toggle("reader", func(p *Protocol) *bool { return &p.HasReader },
		"Adds one consumer to the model, which polls the partition and tracks its own offset. The consumer is in the same "+
			"rack as the last broker (b3 in a cluster of three). If fetching from followers is enabled, the consumer "+
			"prefers to read from the broker in its rack."),
	choice("auto_offset_reset", "earliest", "earliest | latest", func(p *Protocol, v int) { p.ResetToLatest = v == 1 },
		"Selects where the consumer resumes reading after an out-of-range error.").needing("reader=on"),
	toggle("track_restarts", func(p *Protocol) *bool { return &p.TrackRestarts },
		"Makes the model record which brokers are still catching up after a power failure. The property "+
			"`unclean-restart-excluded` needs this tracking.").needing("lossy_crashes or loading_crashes or disk_replacements"),
	toggle("restart_before_fence", func(p *Protocol) *bool { return &p.RestartBeforeFence },
		"A broker may restart before its session expires.").needing(restarts + " or out_of_range=halt"),
	toggle("torn_writes", func(p *Protocol) *bool { return &p.TornWrites },
		"A power failure corrupts unflushed records. The broker detects the corruption only if it runs log recovery. "+
			"When off, a power failure deletes unflushed records instead of corrupting them.").
		needing("lossy_crashes or loading_crashes"),
	toggle("partial_loss", func(p *Protocol) *bool { return &p.PartialLoss },
		"Some unflushed records may survive a power failure.").needing("lossy_crashes"),
}

func bound[T ~int | ~uint8](name string, field func(*Protocol) *T, def, lo, hi int, doc string) setting {
	c := model.Constant{Name: name, Doc: doc, Default: fmt.Sprint(def), Min: lo, Max: hi, Role: model.OfBounds}
	return setting{c, func(p *Protocol, v int) { *field(p) = T(v) }}
}

// needing gives the conditions without which another value than the default
// does nothing.
func (s setting) needing(needs ...string) setting {
	s.Needs = needs
	return s
}

// spelled gives another spelling of a choice.
func (s setting) spelled(as, value string) setting {
	s.Spelled = map[string]string{as: value}
	return s
}

// epochs marks the bound of leader epochs. It is lifted where variants are
// compared: they spend epochs in different ways on the same events, and what is
// scarce under one would hide what another does. There only events are scarce.
func epochs(s setting) setting {
	s.Formerly = []string{"max_epoch"}
	s.Compared = model.Compared{Use: fmt.Sprint(s.Max)}
	return s
}

func choice(name, def, values string, set func(*Protocol, int), doc string) setting {
	return setting{model.Constant{Name: name, Doc: doc, Default: def, Choices: strings.Split(values, " | ")}, set}
}

func toggle(name string, field func(*Protocol) *bool, doc string) setting {
	c := model.Constant{Name: name, Doc: doc, Default: "off", Switch: true}
	return setting{c, func(p *Protocol, v int) { *field(p) = v != 0 }}
}

// acceptAcks takes the acks of produce requests: one kind of them, or any.
func (p *Protocol) acceptAcks(v int) {
	p.firstAcks, p.lastAcks = uint8(v), uint8(v)
	if p.firstAcks > AcksNone {
		p.firstAcks, p.lastAcks = AcksAll, AcksNone
	}
}

// read sets what the tables of constants have a field for.
func (p *Protocol) read(v model.Values) {
	for _, table := range [][]setting{sizes, options} {
		for _, s := range table {
			s.set(p, v[s.Name])
		}
	}
	for _, c := range Columns {
		c.set(p, v[c.Name])
	}
	p.readBudgets(v)
}

// fixed are the constants whose defaults are the same in every generation, after others.
func fixed(list ...model.Constant) []model.Constant {
	for _, s := range sizes {
		list = append(list, s.Constant)
	}
	for _, a := range budgets {
		list = append(list, a.Constant)
	}
	for _, s := range options {
		list = append(list, s.Constant)
	}
	return list
}

// fitMinIsr lowers the default min ISR for a single replica. Before Kafka 3.7, that
// replica would otherwise reject every acks=all write, and a check would show nothing.
func fitMinIsr(list []model.Constant, set map[string]string) {
	single := false
	for i := range list {
		switch c := &list[i]; {
		case c.Name == "replicas":
			single = set[c.Name] != "" && normal(*c, set[c.Name]) == "1"
		case c.Name == "min_insync_replicas" && single:
			c.Default = "1"
		}
	}
}

// Used counts what the environment has done, against the budgets.
type Used struct {
	Records, Kills, LossyCrashes, Fences              uint8
	Unfences, Elections, UncleanElections, CleanStops uint8
	MinIsrChanges, LagTimeouts, Checkpoints, Flushes  uint8
	LostAnswers, Reads, ProduceTimeouts, LogSwaps     uint8
	Reassignments, FetcherFailures, ControllerErrors  uint8
	Retries, Cancels, Markers, Copies                 uint8
	EarlyCheckpoints, LoadingCrashes, HalfAppends     uint8
	DirFailures, Deletes, Retentions, Failovers       uint8
	AdminElections, DiskReplacements                  uint8 `trace:"omitzero"`
	_                                                 [1]uint8
}

// Values is how many records there are, the newest one's value.
func (u *Used) Values() Value { return Value(u.Records + u.Markers) }

// limits are the budgets of a run, one for each row of budgets.
type limits struct {
	killBudget, lossyBudget, cleanBudget        budget
	fenceBudget, unfenceBudget                  budget
	electBudget, uncleanBudget, minIsrBudget    budget
	reassignBudget, lagBudget, checkpointBudget budget
	flushBudget, lostBudget, swapBudget         budget
	readBudget, timeoutBudget, failureBudget    budget
	errorBudget, retryBudget, cancelBudget      budget
	markerBudget, earlyBudget, loadingBudget    budget
	halfBudget, dirBudget, failoverBudget       budget
	deleteBudget, retentionBudget, copyBudget   budget
	adminBudget, diskBudget                     budget
}

// budget bounds one kind of event. One whose use another bound implies is
// not counted in the state.
type budget struct {
	limit   uint8
	counted bool
	itself  model.Budgets // among those of the model
}

func (b budget) left(used uint8) bool { return used < b.limit }

// spent is the budget itself, if nothing is left of it.
func (b budget) spent(used uint8) model.Budgets {
	if used < b.limit {
		return 0
	}
	return b.itself
}

// perhaps is a budget of elections itself, if it is not counted because there
// are no more epochs than it allows, and so many have gone by that it may be
// spent as well.
func (b budget) perhaps(gone Epoch) model.Budgets {
	if b.counted || b.limit == 0 || uint8(gone) < b.limit {
		return 0
	}
	return b.itself
}

func (b budget) some() bool { return b.limit > 0 }

func (b budget) spend(used *uint8) {
	if b.counted {
		*used++
	}
}

// allowance is a row of budgets: the constant, the limit that it sets, and
// the counter that is held against it.
type allowance struct {
	model.Constant
	without string // what a limit of 0 leaves out
	limit   func(*Protocol) *budget
	used    func(*Used) *uint8
	implied func(*Protocol) bool // another bound makes counting unnecessary; nil if none does
}

func limited(name, without string, limit func(*Protocol) *budget, used func(*Used) *uint8, def, most int,
	doc string) allowance {
	return allowance{limit: limit, used: used, without: without,
		Constant: model.Constant{Name: name, Doc: doc, Default: fmt.Sprint(def), Max: most, Role: model.OfBounds, Prevents: prevents[name]}}
}

// needing gives the conditions without which the budget is never spent, or
// spent in vain.
func (a allowance) needing(needs ...string) allowance {
	a.Needs = needs
	return a
}

// unless gives the bound that makes counting unnecessary.
func (a allowance) unless(implied func(*Protocol) bool) allowance {
	a.implied = implied
	return a
}

// inComparisons gives the value that stands for another where variants are
// compared.
func (a allowance) inComparisons(value, use string) allowance {
	a.Compared = model.Compared{If: value, Use: use}
	return a
}

// Unbounded, as the value of lag_timeouts, means that they are not counted.
const Unbounded = 15

// budgets bound the environment. Elections raise the epoch, and only a fenced
// broker is unfenced, so that these need no counting under some bounds.
var budgets = []allowance{
	limited("kills", "process crashes", func(p *Protocol) *budget { return &p.killBudget },
		func(u *Used) *uint8 { return &u.Kills }, 0, 15, "Maximum number of process crashes. A process crash loses no records, because unflushed records survive in the page cache."),
	limited("lossy_crashes", "power failures", func(p *Protocol) *budget { return &p.lossyBudget },
		func(u *Used) *uint8 { return &u.LossyCrashes }, 0, 15,
		"Maximum number of power failures. A power failure loses unflushed records."),
	limited("clean_stops", "controlled shutdowns", func(p *Protocol) *budget { return &p.cleanBudget },
		func(u *Used) *uint8 { return &u.CleanStops }, 0, 15, "Maximum number of controlled shutdowns. In a controlled shutdown, the controller moves leadership away from a broker before the broker stops."),
	limited("fences", "expired sessions", func(p *Protocol) *budget { return &p.fenceBudget },
		func(u *Used) *uint8 { return &u.Fences }, 1, 15, "Maximum number of times that a broker's session expires, which makes the controller fence the broker."),
	limited("unfences", "recoveries from an expired session", func(p *Protocol) *budget { return &p.unfenceBudget },
		func(u *Used) *uint8 { return &u.Unfences }, 1, 15,
		"Maximum number of times that a fenced broker resumes heartbeats without restarting.").
		unless(func(p *Protocol) bool { return p.unfenceBudget.limit >= p.fenceBudget.limit && !p.cleanBudget.some() }),
	limited("elections", "operator-triggered elections", func(p *Protocol) *budget { return &p.electBudget },
		func(u *Used) *uint8 { return &u.Elections }, 0, 15, "Maximum number of leader elections that no failure causes, "+
			"such as preferred leader elections.").
		unless(func(p *Protocol) bool { return p.electBudget.limit >= uint8(p.maxLeaderEpoch) }),
	limited("unclean_elections", "unclean elections", func(p *Protocol) *budget { return &p.uncleanBudget },
		func(u *Used) *uint8 { return &u.UncleanElections }, 0, 15,
		"Maximum number of unclean elections, in which the controller elects a broker that may lack committed records. A value above 0 enables unclean leader election.").
		unless(func(p *Protocol) bool { return p.uncleanBudget.limit >= uint8(p.maxLeaderEpoch) }).needing("unclean_setting_ignored=off"),
	limited("min_isr_changes", "changes of min.insync.replicas", func(p *Protocol) *budget { return &p.minIsrBudget },
		func(u *Used) *uint8 { return &u.MinIsrChanges }, 0, 15, "Maximum number of times that an operator changes min.insync.replicas."),
	limited("reassignments", "reassignments", func(p *Protocol) *budget { return &p.reassignBudget },
		func(u *Used) *uint8 { return &u.Reassignments }, 0, MaxBrokers,
		"Maximum number of partition reassignments. By default, each reassignment removes one replica and adds none. "+
			"To add replicas too, turn on multi-step reassignments (`reassignment=process`)."),
	limited("cancels", "canceled reassignments", func(p *Protocol) *budget { return &p.cancelBudget },
		func(u *Used) *uint8 { return &u.Cancels }, 0, MaxBrokers,
		"Maximum number of reassignments canceled while in progress.").needing(asProcess),
	limited("lag_timeouts", "lagging followers", func(p *Protocol) *budget { return &p.lagBudget },
		func(u *Used) *uint8 { return &u.LagTimeouts }, 1, Unbounded,
		"Maximum number of times that a follower exceeds replica.lag.time.max.ms. The value 15 means no limit.").
		unless(func(p *Protocol) bool { return p.lagBudget.limit == Unbounded }).
		inComparisons(fmt.Sprint(Unbounded), "2"), // without idle_stuck_stays, uncounted ones never end
	limited("checkpoints", "high watermark checkpoints", func(p *Protocol) *budget { return &p.checkpointBudget },
		func(u *Used) *uint8 { return &u.Checkpoints }, 0, 15,
		"Maximum number of times that a broker saves its high watermark to disk. If this limit is above 0, a crashed "+
			"broker restarts with the high watermark that it last saved."),
	limited("early_checkpoints", "checkpoints before a partition is hosted", func(p *Protocol) *budget { return &p.earlyBudget },
		func(u *Used) *uint8 { return &u.EarlyCheckpoints }, 0, 15,
		"Maximum number of early checkpoints. In an early checkpoint, a restarted broker rewrites its high watermark checkpoint file before it knows its partitions. If `checkpoint_drops_unhosted` is on, that rewrite erases the partition's saved high watermark.").
		needing("checkpoints"),
	limited("flushes", "flushes", func(p *Protocol) *budget { return &p.flushBudget },
		func(u *Used) *uint8 { return &u.Flushes }, 0, 15, "Maximum number of times that a broker flushes its log to disk. Flushed records survive a power failure.").
		needing("lossy_crashes or loading_crashes"),
	limited("loading_crashes", "power failures during startup", func(p *Protocol) *budget { return &p.loadingBudget },
		func(u *Used) *uint8 { return &u.LoadingCrashes }, 0, 15,
		"Maximum number of power failures that hit a broker while it loads its logs at startup.").
		needing(restarts + " or out_of_range=halt"),
	limited("dir_failures", "log directory failures", func(p *Protocol) *budget { return &p.dirBudget },
		func(u *Used) *uint8 { return &u.DirFailures }, 0, 15,
		"Maximum number of I/O errors in the replica's log directory, at run time or during log loading."),
	limited("half_appends", "failed appends", func(p *Protocol) *budget { return &p.halfBudget },
		func(u *Used) *uint8 { return &u.HalfAppends }, 0, 15,
		"Maximum number of appends that fail after the record is written to the segment file."),
	limited("lost_answers", "lost AlterPartition responses", func(p *Protocol) *budget { return &p.lostBudget },
		func(u *Used) *uint8 { return &u.LostAnswers }, 0, 15,
		"Maximum number of lost AlterPartition requests or responses. If `zk_retry_conflicts_with_own_write` is on, "+
			"ZooKeeper's response to an ISR write can also be lost, and counts toward this limit.").needing(needsAlter + " or cas_retry_sees_own_write=on"),
	limited("controller_failovers", "controller failovers", func(p *Protocol) *budget { return &p.failoverBudget },
		func(u *Used) *uint8 { return &u.Failovers }, 0, 15,
		"Maximum number of times that the controller fails over in the middle of a leader election. In such a failover, the controller "+
			"is replaced before it writes the election result to ZooKeeper.").needing(needsZk),
	limited("log_swaps", "moves between log directories", func(p *Protocol) *budget { return &p.swapBudget },
		func(u *Used) *uint8 { return &u.LogSwaps }, 0, 15, "Maximum number of times that a broker moves its replica to another of its log directories.").
		needing("swap_keeps_epoch=off"),
	limited("reads", "consumers", func(p *Protocol) *budget { return &p.readBudget },
		func(u *Used) *uint8 { return &u.Reads }, 0, 15, "Maximum total number of consumer reads and ListOffsets requests."),
	limited("produce_timeouts", "produce timeouts", func(p *Protocol) *budget { return &p.timeoutBudget },
		func(u *Used) *uint8 { return &u.ProduceTimeouts }, 0, 15, "Maximum number of acks=all requests that time out."),
	limited("retries", "producer retries", func(p *Protocol) *budget { return &p.retryBudget },
		func(u *Used) *uint8 { return &u.Retries }, 0, 15,
		"Maximum number of producer retries after an error or a lost response.").needing("acks=all|1|any"),
	limited("markers", "transactions", func(p *Protocol) *budget { return &p.markerBudget },
		func(u *Used) *uint8 { return &u.Markers }, 0, 15,
		"Maximum number of markers that the transaction coordinator writes to end transactions. A value above 0 makes the producer transactional and adds the coordinator to the model.").
		needing("track_acks=with-hw|separate"),
	limited("fetcher_failures", "fetcher failures", func(p *Protocol) *budget { return &p.failureBudget },
		func(u *Used) *uint8 { return &u.FetcherFailures }, 0, 15,
		"Maximum number of errors in replica fetcher threads. Errors on other partitions that share the fetcher thread count too."),
	limited("deletes", "deleted records", func(p *Protocol) *budget { return &p.deleteBudget },
		func(u *Used) *uint8 { return &u.Deletes }, 0, 15, "Maximum number of DeleteRecords requests. A request can "+
			"delete only records below the high watermark.").
		needing("log_start_replicated"),
	limited("retentions", "retention", func(p *Protocol) *budget { return &p.retentionBudget },
		func(u *Used) *uint8 { return &u.Retentions }, 0, 15,
		"Maximum number of times that retention deletes a broker's oldest records."),
	limited("copies", "copies to remote storage", func(p *Protocol) *budget { return &p.copyBudget },
		func(u *Used) *uint8 { return &u.Copies }, 0, maxCopies,
		"Maximum number of segments copied to remote storage. If this limit is above 0, retention deletes local segments and remote segments separately.").needing("remote_storage"),
	limited("controller_errors", "controller errors", func(p *Protocol) *budget { return &p.errorBudget },
		func(u *Used) *uint8 { return &u.ControllerErrors }, 0, 15,
		"Maximum number of AlterPartition requests that fail with a retriable error.").
		needing(needsAlter, "proposal_after_error=dropped|stuck"),
	limited("admin_unclean_elections", "unclean elections by an operator", func(p *Protocol) *budget { return &p.adminBudget },
		func(u *Used) *uint8 { return &u.AdminElections }, 0, 15,
		"Maximum number of unclean elections that an operator requests for an offline partition. These elections do not "+
			"depend on unclean.leader.election.enable."),
	limited("disk_replacements", "disk replacements", func(p *Protocol) *budget { return &p.diskBudget },
		func(u *Used) *uint8 { return &u.DiskReplacements }, 0, 15,
		"Maximum number of times that a broker gets an empty disk. The broker loses all its records, including flushed "+
			"ones. Any property that makes an exception for power failures makes the same exception for disk replacements."),
}

// The budgets of the model: two bounds, then the rows of budgets.
const (
	ofRecords model.Budgets = 1 << iota
	ofEpochs
	firstBudget = iota
)

// declared are the budgets as the model declares them.
func (p *Protocol) declared() []model.Budget {
	list := []model.Budget{
		{Constant: "records", Limit: int(p.records), Without: "records"},
		{Constant: "max_leader_epoch", Limit: int(p.maxLeaderEpoch), Without: "new leader epochs"},
	}
	for _, a := range budgets {
		if !p.declares(a.limit(p)) {
			continue
		}
		b := model.Budget{Constant: a.Name, Limit: int(a.limit(p).limit), Without: a.without}
		if p.moot(a.limit(p)) {
			b.Without = ""
		}
		list = append(list, b)
	}
	return list
}

// declares reports whether the model lists a budget. Operator interventions are listed
// only if the user allows them, so widening never introduces one. A model has at most
// 32 budgets: a run with both interventions omits a budget that its protocol cannot use.
func (p *Protocol) declares(b *budget) bool {
	full := p.adminBudget.some() && p.diskBudget.some()
	switch b {
	case &p.adminBudget, &p.diskBudget:
		return b.some()
	case &p.failoverBudget:
		return !full || p.IsrUpdate == ZkCas
	case &p.errorBudget:
		return !full || p.IsrUpdate != ZkCas
	}
	return true
}

// moot reports that more of a budget alone would allow nothing in this run, so
// that without it nothing is left out.
func (p *Protocol) moot(b *budget) bool {
	switch b {
	case &p.lostBudget:
		return p.IsrUpdate == ZkCas && !p.CasRetrySeesOwnWrite
	case &p.failoverBudget:
		return p.IsrUpdate != ZkCas
	case &p.errorBudget:
		return p.IsrUpdate == ZkCas || p.OnError == ErrorRetries
	case &p.uncleanBudget:
		return p.UncleanSettingIgnored
	case &p.swapBudget:
		return p.SwapKeepsEpoch
	case &p.deleteBudget:
		return !p.LogStartReplicated
	case &p.copyBudget:
		return !p.RemoteStorage
	case &p.markerBudget, &p.timeoutBudget:
		return p.TrackAcks == AcksOff
	case &p.flushBudget:
		return !p.losesPower()
	case &p.earlyBudget:
		return !p.CheckpointDropsUnhosted || !p.keepsCheckpoints
	case &p.loadingBudget:
		return !p.stops() && !p.halts()
	case &p.unfenceBudget:
		return !p.fenceBudget.some()
	case &p.cancelBudget:
		return !p.Reassigns || !p.reassignBudget.some()
	}
	return false
}

// readBudgets takes the limits of a run, then sees which of them it counts.
func (p *Protocol) readBudgets(v model.Values) {
	for _, a := range budgets {
		*a.limit(p) = budget{limit: uint8(v[a.Name]), counted: true}
	}
	next := firstBudget
	for _, a := range budgets {
		if b := a.limit(p); p.declares(b) {
			b.itself = model.Only(next)
			next++
		}
		a.limit(p).counted = a.implied == nil || !a.implied(p)
	}
}

// widestUsed are the counters with every bit that their limits need.
func (p *Protocol) widestUsed(u *Used) {
	u.Records = ones[uint8](p.room())
	for _, a := range budgets {
		if b := a.limit(p); b.counted {
			*a.used(u) = ones[uint8](int(b.limit))
		}
	}
}
