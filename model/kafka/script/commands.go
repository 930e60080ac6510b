package script

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/model"
	"mc/model/kafka"
	"mc/model/schedule"
)

// command is a word that a script may use. The first of its keys may be left
// out: `fetch: b2` is `fetch: {follower: b2}`.
type command struct {
	name   string
	action string // the main action that it takes, if any
	usage  string // its keys
	doc    string
	run    func(*Player, args) error
}

// commands are all that a script can say. It is filled by init because the
// commands refer to each other through Do.
var commands []command

func init() {
	commands = []command{
		{"produce", "Produce", "to acks values count", "A producer sends records to a broker (default: the leader) with acks=all, 1 or 0. Use `values` to give the records names for later steps. Use `count` to set the number of records.", produce},
		{"half-append", "HalfAppend", "to values", "The leader writes a record to its log file, but the append then fails. Use `values` to give the record a name for later steps.", halfAppended},
		{"fetch", "Fetch", "follower early parked", "A follower sends a Fetch request and the leader handles it. Handling the request can advance the leader's high watermark. With `early: yes`, the response carries the high watermark from before this fetch. With `parked: yes`, the leader answers a Fetch request that the follower sent before its process was paused.", fetch},
		{"respond", "Respond", "follower", "A follower processes the response that the leader sent to it.", each("Respond", running)},
		{"replicate", "Fetch", "follower rounds", "Each listed follower sends a Fetch request and processes the response. Use `rounds` to repeat the exchange (default: once).", replicate},
		{"lookup", "Lookup", "follower", "A follower sends OffsetsForLeaderEpoch and truncates its log.", each("Lookup", running)},
		{"learn", "Learn", "broker", "A broker receives the latest metadata.", each("Learn", running)},
		{"settle", "", "", "All running brokers keep fetching and applying metadata until the state stops changing.", settle},

		{"shrink", "Shrink", "follower leader", "The leader removes a lagging follower from the ISR, through AlterPartition or a ZooKeeper write.", shrink},
		{"lag-out", "LagTimeout", "follower leader", "A follower outside the ISR lags for longer than replica.lag.time.max.ms, so the leader stops treating that follower as caught up.", lagOut},
		{"send-expand", "SendExpand", "leader", "The leader sends the AlterPartition request to add a follower to the ISR. You need this command only with `two_step_isr_expansion=on`.", each("SendExpand", running)},
		{"alter-partition", "AlterPartition", "leader", "The controller handles a leader's AlterPartition request. You can omit the `leader` argument if only one request is in flight.", ofRequest("AlterPartition", kafka.Requested)},
		{"answer", "AlterPartitionAnswer", "leader", "The leader receives the AlterPartition response.", answer},
		{"lose-answer", "LoseAnswer", "leader", "The AlterPartition request or its response is lost.", ofRequest("LoseAnswer", kafka.Requested, kafka.Answered)},
		{"resend", "Resend", "leader", "The leader resends its AlterPartition request.", ofRequest("Resend", kafka.Lost)},

		{"fence", "Fence", "broker", "A broker's session expires.", fence},
		{"fence-together", "FenceTogether", "broker other", "The sessions of two brokers expire at the same time.", pair("FenceTogether")},
		{"unfence", "Unfence", "broker", "A fenced broker resumes heartbeats and is unfenced.", each("Unfence", running)},
		{"elect", "Elect", "broker", "The controller elects the broker as leader.", each("Elect", anyhow)},
		{"elect-unclean", "ElectUnclean", "", "An operator requests an unclean election for the offline partition.", func(x *Player, _ args) error { return x.must("ElectUnclean") }},
		{"shut-down", "ShutDown", "broker", "A broker requests a controlled shutdown.", each("ShutDown", running)},
		{"reassign", "Reassign", "remove add to", "An operator reassigns the partition. The `remove` and `add` arguments list replicas to remove and add. The `to` argument gives the complete new replica list, and later elections prefer the brokers that come first in it. With `add` or `to`, the command only starts the reassignment, which completes in a later step. The new reassignment replaces any that is in progress. With only `remove`, the replicas are removed immediately. To make a removal complete in a later step too, set the model constant `reassignment=process`.", reassign},
		{"min-isr", "ChangeMinIsr", "to", "An operator sets min.insync.replicas to the value of the `to` argument.", minIsr},

		{"kill", "Kill", "broker", "A broker process crashes without losing data.", each("Kill", anyhow)},
		{"power-failure", "LossyCrash", "broker keeps", "A broker suffers a power failure and loses unflushed records. With `keeps: N`, the first N records survive in the broker's log. If every record survives, the trace shows a crash.", crash},
		{"crash", "LossyCrash", "broker keeps", "In a spec with the `mode` key, this command means `kill`. In any other spec, it means `power-failure`, and mc prints a warning.", crash},
		{"stop", "Stop", "broker", "A broker completes its controlled shutdown.", each("Stop", running)},
		{"replace-disk", "ReplaceDisk", "broker", "A broker gets an empty disk. A running broker crashes first. In a release with KAFKA-21954, a broker that has shut down cleanly loses only the replica's log directory, and keeps the clean-shutdown file of another one. For a broker with one log directory, set `lost_dir_keeps_clean_shutdown=off`.", replaceDisk},
		{"restart", "Restart", "broker", "A broker starts and registers.", restart},
		{"checkpoint", "Checkpoint", "broker", "A broker writes its high watermark to disk.", writeToDisk("Checkpoint")},
		{"flush", "Flush", "broker", "A broker forces its log to disk.", writeToDisk("Flush")},
		{"freeze", "", "broker", "A broker process is paused (SIGSTOP). It sends no requests or heartbeats, but its connections stay open.", freeze},
		{"thaw", "", "broker", "A paused broker process resumes.", thaw},
		{"hold", "", "follower", "A follower stops fetching automatically but keeps sending heartbeats.", hold},
		{"release", "", "follower", "A follower that the `hold` command stopped resumes fetching.", release},

		{"ack", "AckCheck", "value leader", "A leader acknowledges the committed record that the `value` argument names. Without that argument, the leader acknowledges all committed records that are waiting for a response.", ack},
		{"end-transaction", "WriteMarker", "to value", "The transaction coordinator sends the marker that ends the transaction to a broker (default: the leader). The `value` argument gives the marker record a name that later steps can use.", marker("WriteMarker", "marker")},
		{"abort-hanging", "AbortHanging", "to value", "An operator aborts a hanging transaction, which is open on the partition but unknown to the coordinator.", marker("AbortHanging", "abort")},
		{"retry", "Retry", "value to acks", "A producer resends a record to a broker (default: the leader) after an error or a missing response. An idempotent producer gets OUT_OF_ORDER_SEQUENCE_NUMBER if the broker lacks an earlier record that has no acknowledgment.", retry},
		{"timeout", "ProduceTimeout", "value leader", "The Produce request for the record that the `value` argument names times out.", timeout},
		{"read", "Read", "broker", "A consumer reads the broker's log up to the high watermark.", read},
		{"poll", "Poll", "broker", "The consumer fetches from its current position. If you name no broker, the consumer fetches from its preferred read replica, or from the leader if it has no such replica.", poll},
		{"latest", "ListLatest", "broker", "A client asks for the latest offset.", latest},

		{"advance", "", "time", "The clock advances by the given time. Meanwhile, timeouts expire and running brokers keep replicating.", advance},
		{"await", "", "within ...", "The clock advances until a condition holds. The `within` argument sets the longest " +
			"time to wait. Write the condition with the same keys as an `expect:` block.", await},
		{"do", "", "action", "mc runs the model action that you name, such as \"Fetch b2\".", do},
		{"look", "", "", "mc checks the step's expectations and leaves the state unchanged.", func(*Player, args) error { return nil }},
	}
}

func find(name string) (*command, bool) {
	i := slices.IndexFunc(commands, func(c command) bool { return c.name == name || slices.Contains(aliases[c.name], name) })
	if i < 0 {
		return ruleCommand(name)
	}
	return &commands[i], true
}

func commandNames() []string {
	var names []string
	for _, c := range commands {
		names = append(names, c.name)
	}
	return names
}

// keys are the arguments that the command takes.
func (c *command) keys() []string { return strings.Fields(c.usage) }

// args are a command's arguments by key.
type args map[string][]string

// read sorts the arguments by key and refuses those that the command does not
// have. Arguments without a key have the keys in their order.
func (c *command) read(given schedule.Command) (args, error) {
	keys := c.keys()
	out, bare := args{}, 0
	for _, a := range given.Args {
		key := a.Key
		if key == "" {
			if len(keys) == 0 {
				return nil, fmt.Errorf("%s takes no arguments, got %s", c.name, strings.Join(a.Values, ", "))
			}
			if bare == 1 && continuesBrokers(keys, a) {
				bare = 0
			}
			key = keys[min(bare, len(keys)-1)]
			bare++
		}
		namesLeader := key == electsKey && c.action != ""
		if !slices.Contains(keys, key) && !slices.Contains(keys, "...") && !namesLeader {
			return nil, fmt.Errorf("%s has no argument %q%s; it takes %s", c.name, key, model.DidYouMean(key, keys), cmp.Or(strings.Join(keys, ", "), "none"))
		}
		out[key] = append(out[key], a.Values...)
	}
	return out, nil
}

// continuesBrokers reports whether a second argument without a key is another broker, as in "replicate b2 b3".
func continuesBrokers(keys []string, a schedule.Arg) bool {
	return len(keys) > 1 && slices.Contains([]string{"early", "rounds", "keeps"}, keys[1]) && slices.ContainsFunc(a.Values, isBroker)
}

// one is the only value of a key, or the fallback.
func (a args) one(key, fallback string) (string, error) {
	switch v := a[key]; len(v) {
	case 0:
		return fallback, nil
	case 1:
		return v[0], nil
	default:
		return "", fmt.Errorf("%s takes one value, got %s", key, strings.Join(v, ", "))
	}
}

// number is the whole number of a key, or the fallback.
func (a args) number(key string, fallback int) (int, error) {
	text, err := a.one(key, fmt.Sprint(fallback))
	if err != nil {
		return 0, err
	}
	var n int
	if _, err := fmt.Sscanf(text, "%d", &n); err != nil || fmt.Sprint(n) != text {
		return 0, fmt.Errorf("%s must be a whole number, got %q", key, text)
	}
	return n, nil
}

func (a args) on(key string) bool {
	v := a[key]
	return len(v) == 1 && slices.Contains([]string{"yes", "on", "true"}, v[0])
}

// brokers are the brokers that a key names; all means every one.
func (x *Player) brokers(a args, key string) ([]uint8, error) {
	if len(a[key]) == 0 {
		return nil, fmt.Errorf("%s is missing; name a broker, as in b2", key)
	}
	var list []uint8
	for _, text := range a[key] {
		if text == "all" {
			for b := range x.p.Brokers {
				list = append(list, uint8(b))
			}
			continue
		}
		b, err := x.broker(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", key, err)
		}
		list = append(list, b)
	}
	return list, nil
}

// broker reads "b2", or "2".
func (x *Player) broker(text string) (uint8, error) {
	var n int
	digits := strings.TrimPrefix(text, "b")
	if _, err := fmt.Sscanf(digits, "%d", &n); err != nil || fmt.Sprint(n) != digits || n < 1 || n > x.p.Brokers {
		return 0, &unknownBroker{text, x.p.Brokers}
	}
	return uint8(n - 1), nil
}

// unknownBroker complains of one that there is not.
type unknownBroker struct {
	text    string
	brokers int
}

func (u *unknownBroker) Error() string {
	return fmt.Sprintf("unknown broker %q; the brokers are b1 to b%d", u.text, u.brokers)
}

// leader is the broker that a key names, or the one that leads.
func (x *Player) leader(a args, key string) (uint8, error) {
	if len(a[key]) > 0 {
		list, err := x.brokers(a, key)
		if err != nil {
			return 0, err
		}
		return list[0], nil
	}
	if l, ok := x.leads(); ok {
		return l, nil
	}
	return 0, fmt.Errorf("%s is missing, and the partition has no leader; name a broker, as in b1", key)
}

// leads is the controller's leader if it knows that it leads, or else the
// only broker that takes itself for one.
func (x *Player) leads() (uint8, bool) {
	s := x.Now()
	if l := s.Controller.Leader.Index(); l >= 0 && x.isLeader(l) {
		return uint8(l), true
	}
	found, n := 0, 0
	for b := range x.p.Brokers {
		if x.isLeader(b) {
			found, n = b, n+1
		}
	}
	return uint8(found), n == 1
}
