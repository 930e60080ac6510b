package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"mc/model"
	"mc/model/kafka"
	"mc/model/schedule"
)

// subject says whose a sight is.
type subject uint8

const (
	nobody   subject = iota
	broker           // a broker must be named
	leading          // a broker; the leader if none is named
	follower         // a follower, as its leader sees it
)

func (s subject) String() string {
	return [...]string{"", "per broker", "per broker (default: the leader)", "per follower, as seen by its leader"}[s]
}

// sight is something that can be seen, and how a wish for it is read.
type sight struct {
	name string
	of   subject
	doc  string
	read func(x *Player, values []string) (string, error)
	see  func(x *Player, b int) string
}

type state = kafka.Broker

// ofBroker makes a sight of a broker's own state.
func ofBroker(see func(x *Player, b *state) string) func(*Player, int) string {
	return func(x *Player, b int) string { return see(x, &x.Now().Brokers[b]) }
}

func ofController(see func(c *kafka.Controller) string) func(*Player, int) string {
	return func(x *Player, _ int) string { return see(&x.Now().Controller) }
}

var sights = slices.Concat(brokerSights, leaderSights, controllerSights, clientSights)

var brokerSights = []sight{
	{"leo", broker, "The broker's log end offset.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Log.End) })},
	{"hw", broker, "The broker's high watermark.", asWord, ofBroker(highWatermark)},
	{"log", broker, "The records in the broker's log, including unflushed records.", asRecords, ofBroker(func(x *Player, b *state) string { return listed(x.labels.ofLog(records(b, b.Log.End))) })},
	{"epochs", broker, "The leader epoch of each record in the broker's log.", asRecords, ofBroker(recordEpochs)},
	{"cache", broker, "The broker's epoch cache (the leader-epoch-checkpoint file), as pairs of epoch and start offset.", asEpochs, ofBroker(func(x *Player, b *state) string { return listed(epochs(x.p.CacheOf(b))) })},
	{"log_start", broker, "The broker's log start offset.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Start) })},
	{"local_start", broker, "The broker's local log start offset. With tiered storage, records below this offset are only in remote storage.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.LocalStart()) })},
	{"copied", broker, "The offset up to which the broker believes that its log has been copied to remote storage.", asWord, func(x *Player, b int) string { return fmt.Sprint(x.p.CopiedUpTo(x.Now(), b)) }},
	{"reads_remote", broker, "The records that the broker can read from remote storage but no longer has on disk.", asRecords, readsRemote},
	{"flushed", broker, "The offset up to which the broker's log is flushed to disk.", asWord, ofBroker(func(x *Player, b *state) string { return fmt.Sprint(flushedOffset(x.p, b)) })},
	{"recovery_point", broker, "The broker's recovery point, which is the offset at which log recovery starts. Use this key only with bugs that set a wrong recovery point, such as KAFKA-10101. The model tracks it only with `torn_writes` and `recovery_point_at_end_after_recovery`.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.RecoveryPoint) })},
	{"marker", broker, "Whether the broker has the marker file that a clean shutdown writes.", asWord, ofBroker(func(_ *Player, b *state) string { return yes(b.Clean) })},
	{"index_torn", broker, "Whether the broker's time index has undetected corruption.", asWord, ofBroker(func(_ *Player, b *state) string { return yes(b.IndexTorn) })},
	{"half_append", broker, "The record that a failed append left in the broker's log file (see the `half-append` command). The value is the record's name, or `none`.", asRecords, ofBroker(halfAppend)},
	{"directory", broker, "The state of the replica's log directory: `works`, `failed`, or `told` (failed and reported to the controller).", asWord, ofBroker(func(_ *Player, b *state) string { return [...]string{"works", "failed", "told"}[b.Dir] })},
	{"checkpoint", broker, "The high watermark in the broker's replication-offset-checkpoint file.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Checkpoint) })},
	{"clean", broker, "Whether the broker shut down cleanly.", asWord, ofBroker(func(_ *Player, b *state) string { return yes(b.Clean) })},
	{"role", broker, "The broker's own view of its role: `leader`, `follower`, `idle` (running, but neither leader nor follower) or `down`.", asWord, ofBroker(role)},
	{"follows", broker, "The leader in the broker's metadata.", asBroker, ofBroker(func(_ *Player, b *state) string { return b.Leader.String() })},
	{"epoch", broker, "The leader epoch in the broker's metadata.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Epoch) })},
	{"in_flight", broker, "The response that the leader has sent to this follower but that the follower has not yet processed. The value is `none` if no response is in flight.", asAnswer, ofBroker(inFlight)},
	{"answered_start", broker, "The log start offset in the Fetch response that is on its way to the broker.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Response.Start) })},
	{"answered_hw", broker, "The high watermark in the Fetch response that is on its way to the broker.", asWord, ofBroker(answeredHW)},
	{"truncating", broker, "Whether the broker must send OffsetsForLeaderEpoch before fetching.", asWord, ofBroker(func(_ *Player, b *state) string { return yes(b.Truncating) })},
	{"fetcher", broker, "The state of the broker's replica fetcher. The normal value is `running`. The value `none` means that the broker has no fetcher. A `failed` fetcher has stopped fetching this partition. A `dead` fetcher's thread has exited. The value `starved` means that every Fetch request fails because of an error in another partition.", asWord, fetcher},
	{"stop_replica", broker, "The leader epoch in a StopReplica request that is on its way to the broker. The value is `none` if no such request is in flight.", asWord, ofBroker(stopReplica)},
	{"sessions", broker, "The leaders with which the broker has an open fetch session. Sessions matter for the bug KAFKA-9338, in which a leader skips its epoch check for fetches in an open session. The model tracks them only with `fetch_session_omits_epoch`.", asBrokers, ofBroker(func(_ *Player, b *state) string { return b.Sessions.String() })},
	{"incarnation", broker, "The number of times the broker has re-registered.", asWord, func(x *Player, b int) string { return fmt.Sprint(x.Now().Controller.Incarnations[b]) }},
}

var leaderSights = []sight{
	{"known_isr", leading, "The ISR as the leader knows it. Changes that the controller has not yet confirmed are left out.", asBrokers, ofBroker(func(_ *Player, b *state) string { return b.Isr.String() })},
	{"known_partition_epoch", leading, "The partition epoch that the leader knows.", asWord, ofBroker(func(_ *Player, b *state) string { return fmt.Sprint(b.Version.Int()) })},
	{"known_replicas", leading, "The partition's replica assignment in the leader's metadata.", asBrokers, ofBroker(func(x *Player, b *state) string { return x.p.Assigned(b.Gone).String() })},
	{"maximal_isr", leading, "The leader's maximal ISR, which is the ISR plus any followers that the leader has asked the controller to add. The high watermark waits for all of these replicas.", asBrokers, ofBroker(func(x *Player, b *state) string { return x.p.MaximalIsr(b).String() })},
	{"pending", leading, "The kind of ISR change that the leader is waiting for the controller to confirm: `none`, `expand` or `shrink`. A fourth value, `expand decided`, means that the leader has decided to add a follower but has not yet sent the request.", asWord, ofBroker(pending)},
	{"epoch_start", leading, "The start offset of the leader's epoch.", asWord, ofBroker(func(x *Player, b *state) string { return fmt.Sprint(epochStart(x.p, b)) })},
	{"waiting", leading, "The records that the broker received with acks=all and has not yet responded to.", asRecords, func(x *Player, b int) string { return listed(x.labels.ofSet(x.Now().WaitingAt(b))) }},
	{"sees", leading, "The records that a consumer would get by reading the broker's log from the beginning.", asRecords, ofBroker(func(x *Player, b *state) string { return listed(x.labels.ofLog(records(b, b.HW))) })},
	{"known_leo", follower, "The LEO that the leader has recorded for the follower. The value is `unknown` until the follower fetches.", asWord, knownLeo},
	{"caught_up", follower, "Whether the leader considers the follower caught up.", asWord, caughtUp},
}

var controllerSights = []sight{
	{"leader", nobody, "The leader in the controller's metadata.", asBroker, ofController(func(c *kafka.Controller) string { return c.Leader.String() })},
	{"leader_epoch", nobody, "The leader epoch in the controller's metadata.", asWord, ofController(func(c *kafka.Controller) string { return fmt.Sprint(c.Epoch) })},
	{"partition_epoch", nobody, "The partition epoch in the controller's metadata.", asWord, ofController(func(c *kafka.Controller) string { return fmt.Sprint(c.Version.Int()) })},
	{"isr", nobody, "The ISR in the controller's metadata.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Isr.String() })},
	{"elr", nobody, "The eligible leader replicas.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Elr.String() })},
	{"last_known", nobody, "The controller's fallback leaders for when the ISR and ELR are both empty (Kafka's LastKnownElr field).", asBrokers, ofController(func(c *kafka.Controller) string { return c.LastKnown.String() })},
	{"replicas", nobody, "The brokers in the partition's replica assignment.", asBrokers, func(x *Player, _ int) string { return x.p.Replicas(&x.Now().Controller).String() }},
	{"adding", nobody, "The replicas that the current reassignment adds.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Adding.String() })},
	{"removing", nobody, "The replicas that the current reassignment removes.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Removing.String() })},
	{"fenced", nobody, "The fenced brokers.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Fenced.String() })},
	{"stopping", nobody, "The brokers in controlled shutdown.", asBrokers, ofController(func(c *kafka.Controller) string { return c.ShuttingDown.String() })},
	{"offline", nobody, "The brokers that have reported a failure of the log directory that holds their replica.", asBrokers, ofController(func(c *kafka.Controller) string { return c.Offline.String() })},
	{"min_isr", nobody, "The controller's value of min.insync.replicas.", asWord, func(x *Player, _ int) string { return fmt.Sprint(x.p.ControllerMinIsr(&x.Now().Controller)) }},
	{"under_replicated", nobody, "Whether the partition is under-replicated.", asWord, func(x *Player, _ int) string { return yes(x.p.UnderReplicated(&x.Now().Controller)) }},
	{"under_min_isr", nobody, "Whether the ISR has fewer members than min.insync.replicas.", asWord, func(x *Player, _ int) string {
		c := &x.Now().Controller
		return yes(c.Isr.Len() < x.p.ControllerMinIsr(c))
	}},
	{"proposal", nobody, "The progress of the leader's AlterPartition request: `none`, `requested` (sent to the controller), `answered` (the response is in flight) or `lost`.", asWord, func(x *Player, _ int) string {
		return [...]string{"none", "requested", "answered", "lost"}[x.request().Progress]
	}},
	{"verdict", nobody, "The controller's response to the AlterPartition request, such as `accepted` or `INELIGIBLE_REPLICA`.", asWord, func(x *Player, _ int) string {
		// Scripts match on this value, so it keeps its released wording.
		if answer := x.request().Answer; answer != kafka.StaleRequest {
			return answer.String()
		}
		return "refused as stale"
	}},
}

var clientSights = []sight{
	{"committed", nobody, "The records that were ever committed, meaning that some leader's high watermark advanced past them.", asRecords, func(x *Player, _ int) string {
		c := &x.Now().Ghosts.Committed
		return listed(x.labels.ofLog(c.Records[:c.End]))
	}},
	{"conflict", nobody, "Whether two leaders have committed different records at one offset.", asWord, func(x *Player, _ int) string { return yes(x.Now().Ghosts.Conflict) }},
	{"acked", nobody, "The records that were sent with acks=all and have been acknowledged.", asRecords, func(x *Player, _ int) string { return listed(x.labels.ofSet(x.Now().Ghosts.AckedAll)) }},
	{"acked_by_leader", nobody, "The records that were sent with acks=1 and have been acknowledged.", asRecords, func(x *Player, _ int) string { return listed(x.labels.ofSet(x.Now().Ghosts.AckedOne)) }},
	{"refused_after_append", nobody, "The records that the leader appended, and then rejected with NOT_ENOUGH_REPLICAS_AFTER_APPEND.", asRecords, func(x *Player, _ int) string { return listed(x.labels.ofSet(x.Now().Ghosts.Nacked)) }},
	{"consumed", nobody, "The records that consumers have received.", asRecords, func(x *Player, _ int) string {
		c := &x.Now().Ghosts.Consumed
		return listed(x.labels.ofLog(c.Records[:c.End]))
	}},
	{"lso", leading, "The last stable offset.", asWord, func(x *Player, b int) string { return fmt.Sprint(x.p.LastStable(x.Now(), b)) }},
	{"transaction", nobody, "The coordinator's state for the transaction: none, ongoing or completing.", asWord, func(x *Player, _ int) string {
		return [...]string{"none", "ongoing", "completing"}[x.Now().Txn]
	}},
	{"position", nobody, "The consumer's next fetch offset.", asWord, func(x *Player, _ int) string { return fmt.Sprint(x.Now().Reader.Position) }},
	{"reads_from", nobody, "The consumer's preferred read replica. The value is `nobody` if the consumer fetches from the leader.", asBroker, func(x *Player, _ int) string { return x.Now().Reader.From.String() }},
	{"error", nobody, "The error that the client received in this step. The value `none` means that there was no error.", asWord, func(x *Player, _ int) string { return cmp.Or(x.outcome.errored, "none") }},
	{"offsets", nobody, "The offsets returned to the client in this step.", asRecords, func(x *Player, _ int) string { return listed(x.outcome.offsets) }},
	{"actions", nobody, "The model actions that this script step ran, in order.", asActions, func(x *Player, _ int) string { return listed(x.texts(x.outcome.taken)) }},
	{"now", nobody, "The simulated time since the script started.", asWord, func(x *Player, _ int) string { return x.time.now.String() }},
	{"elapsed", nobody, "The simulated time that this step took.", asWord, func(x *Player, _ int) string { return (x.time.now - x.outcome.began).String() }},
}

func asActions(_ *Player, values []string) (string, error) { return listed(values), nil }

// look compares what is wanted with what is seen, both in one spelling.
// It returns an error if the configuration does not track the value.
func (x *Player) look(w schedule.Want) (want, seen string, err error) {
	if err := x.checkTracked(w.Key); err != nil {
		return "", "", err
	}
	return x.lookUnchecked(w)
}

// lookUnchecked is Look, except that an untracked value reads as zero.
func (x *Player) lookUnchecked(w schedule.Want) (want, seen string, err error) {
	if w.Key == "waited" {
		return x.waited(w)
	}
	i := slices.IndexFunc(sights, func(s sight) bool { return s.name == w.Key })
	if i < 0 {
		return "", "", fmt.Errorf("script: unknown key %q%s", w.Key, model.DidYouMean(w.Key, sightNames()))
	}
	s := &sights[i]
	b, err := x.subject(s, w)
	if err != nil {
		return "", "", err
	}
	if want, err = s.read(x, w.Values); err != nil {
		return "", "", fmt.Errorf("%s: %w", w.Name(), err)
	}
	seen = s.see(x, b)
	if s.name == "actions" && x.Model.Migration != nil {
		former := x.texts(x.outcome.taken)
		for i := range former {
			former[i] = x.Model.Migration.FormerAction(former[i])
		}
		if want == listed(former) {
			want = seen
		}
	}
	if (s.name == "now" || s.name == "elapsed") && want != "" {
		d, _ := time.ParseDuration(seen) // it is one that was just printed
		want, err = within(want, d)
	}
	return want, seen, err
}

// subject finds whose sight is asked for.
func (x *Player) subject(s *sight, w schedule.Want) (int, error) {
	switch {
	case w.Of == "" && s.of == nobody:
		return 0, nil
	case w.Of != "" && s.of == nobody:
		return 0, fmt.Errorf("%s is not a per-broker key; write %s: ... without %q", s.name, s.name, w.Of)
	case w.Of == "" && s.of == leading:
		l, ok := x.leads()
		if !ok {
			return 0, fmt.Errorf("%s: the partition has no leader; name a broker, as in %s: {b1: ...}", s.name, s.name)
		}
		return int(l), nil
	case w.Of == "":
		return 0, fmt.Errorf("%s needs a broker, as in %s: {b1: ...}", s.name, s.name)
	}
	b, err := x.broker(w.Of)
	return int(b), err
}

// waited is how long the request for a record waited that was answered in
// this step.
func (x *Player) waited(w schedule.Want) (want, seen string, err error) {
	d, ok := x.outcome.acked[w.Of]
	if !ok {
		return strings.Join(w.Values, ", "), "not answered in this step", nil
	}
	want, err = within(strings.Join(w.Values, ""), d)
	return want, d.String(), err
}

func (x *Player) texts(from int) (list []string) {
	for _, t := range x.Taken[from:] {
		list = append(list, x.Model.Text(t.Action))
	}
	return list
}

func sightNames() []string {
	names := []string{"waited", "refused"}
	for _, s := range sights {
		names = append(names, s.name)
	}
	return names
}

func yes(b bool) string { return map[bool]string{true: "yes", false: "no"}[b] }

func role(_ *Player, b *state) string {
	if b.Down() {
		return "down"
	}
	return [...]string{"idle", "follower", "leader"}[b.Role]
}

func pending(_ *Player, b *state) string {
	return [...]string{"none", "expand", "shrink", "expand decided"}[b.Change.Kind]
}

func halfAppend(x *Player, b *state) string {
	if !b.HalfAt.Known() {
		return "none"
	}
	return x.labels.of(b.HalfRecord.Value())
}

func highWatermark(_ *Player, b *state) string {
	if b.NoHW {
		return "-1"
	}
	return fmt.Sprint(b.HW)
}

func answeredHW(_ *Player, b *state) string {
	if b.Response.HW == kafka.MinusOne {
		return "-1"
	}
	return fmt.Sprint(b.Response.HW)
}

// records are those of a log from its start to an end.
func records(b *state, end kafka.Offset) []kafka.Record {
	return b.Log.Records[min(b.LocalStart(), end):end]
}

func readsRemote(x *Player, b int) string {
	var found []kafka.Record
	for o := x.Now().Brokers[b].Start; o < x.Now().Brokers[b].LocalStart(); o++ {
		if r, there := x.Now().InTier(b, o); there {
			found = append(found, r)
		}
	}
	return listed(x.labels.ofLog(found))
}

func recordEpochs(_ *Player, b *state) string {
	var list []string
	for _, r := range records(b, b.Log.End) {
		list = append(list, fmt.Sprint(r.Epoch()))
	}
	return listed(list)
}

func stopReplica(_ *Player, b *state) string {
	if !b.StopReplica.Known() {
		return "none"
	}
	return fmt.Sprint(b.StopReplica.Value())
}

func fetcher(x *Player, f int) string {
	switch b := &x.Now().Brokers[f]; {
	case b.Role != kafka.Follower || b.Leader == kafka.Nobody:
		return "none"
	case b.Failed.Has(b.Leader.Index()):
		return "dead"
	case b.Failed.Has(f):
		return "failed"
	case b.Starved.Has(b.Leader.Index()):
		return "starved"
	}
	return "running"
}

func inFlight(x *Player, b *state) string {
	r := &b.Response
	switch r.Kind {
	case kafka.NoResponse:
		return "none"
	case kafka.Fetched:
		carried := r.Carried()
		if len(carried) == 0 {
			return "no records"
		}
		return strings.Join(x.labels.ofLog(carried), ", ")
	case kafka.AskedLatest:
		return "asks where the leader's log begins"
	case kafka.MovedToTier:
		return "moved to tiered storage"
	case kafka.OutOfRange:
		if x.p.AsksRange() {
			return "out of range"
		}
		return fmt.Sprintf("out of range, ends at %d", r.End)
	case kafka.EpochEnd:
		return fmt.Sprintf("epoch %d ends at %d", r.Epoch.Int(), r.End)
	case kafka.CutToHW:
		return "a cut at the high watermark"
	}
	return fmt.Sprintf("diverging: epoch %d ends at %d", r.Epoch.Int(), r.End)
}

// request is the one that is under way: that of the leader, if there are several.
func (x *Player) request() (a kafka.Alter) {
	if l, ok := x.leads(); ok && x.p.StageOf(x.Now(), int(l)) != kafka.Nothing {
		return *x.p.Request(x.Now(), int(l))
	}
	for l := range x.p.Brokers {
		if x.p.StageOf(x.Now(), l) != kafka.Nothing {
			return *x.p.Request(x.Now(), l)
		}
	}
	return x.Now().Alter
}

// remote is what a follower's leader knows of it.
func (x *Player) remote(f int) (*state, *kafka.Remote) {
	if l, ok := x.leads(); ok {
		lead := &x.Now().Brokers[l]
		return lead, &lead.Remotes[f]
	}
	return nil, nil
}

func knownLeo(x *Player, f int) string {
	_, r := x.remote(f)
	if r == nil || !r.End.Known() {
		return "unknown"
	}
	return fmt.Sprint(r.End.Value())
}

func caughtUp(x *Player, f int) string {
	lead, r := x.remote(f)
	return yes(r != nil && (r.CaughtUp || x.p.IdleStuckStays && r.End.Is(lead.Log.End)))
}
