package recording

import (
	"fmt"
	"strings"

	"mc/model/evidence"
	"mc/model/kafka"
)

// The streams of one broker. What it writes in them are lines of its log; of what the
// controller decides there is one stream for all.
const (
	learns   = iota // metadata that it acts on
	appends         // records of producers
	raises          // of the high watermark, as leader
	follows         // what its fetcher does
	proposes        // ISR changes that it asks for, and the answers
	lives           // that its process ends and starts
	hears           // that it is unfenced
	files           // what it has on disk beside the log: its high watermark, and where each leader epoch begins
	records0        // the LEOs of followers that it records; one for each follower
)

// streams numbers the streams of a cluster of n brokers.
type streams int

const controller = 0

func (n streams) of(b, kind int) int    { return 1 + b*(records0+int(n)) + kind }
func (n streams) records(l, f int) int  { return n.of(l, records0+f) }
func (n streams) kind(s int) (kind int) { return (s - 1) % (records0 + int(n)) }
func (n streams) broker(s int) int      { return (s - 1) / (records0 + int(n)) }

// names are the streams' names.
func (n streams) names() []string {
	list := []string{"controller"}
	for b := range int(n) {
		for _, kind := range []string{"learns", "appends", "raises", "follows", "proposes", "lives", "hears", "files"} {
			list = append(list, fmt.Sprintf("b%d %s", b+1, kind))
		}
		for f := range int(n) {
			list = append(list, fmt.Sprintf("b%d records b%d", b+1, f+1))
		}
	}
	return list
}

// What the controller's lines tell of.
const (
	changed = iota + 1 // the partition, and no broker
	fenced
	unfenced
	registered
	stopping
	reconfigured // min.insync.replicas changes
)

// What a broker's lines tell of.
const (
	asLeader = iota + 1
	asFollower
	news // of the partition, to who leads on

	took // an answer: LEO after it, whether it had records, the high watermark in it, and that of the follower
	cut

	shrinks
	expands
	answered

	ended
	stopped
	started
)

// unchanged stands for a high watermark that an answer did not move, and contradicted for the
// version of metadata that the dump does not have, or has otherwise.
const (
	unchanged    = -2
	contradicted = -3
)

// decision is what the controller decided, of broker b or of none (-1).
func decision(kind, b int, c *kafka.Controller) evidence.Fact {
	return evidence.Fact{int32(kind), int32(b), int32(c.Leader), int32(c.Epoch), int32(c.Isr), int32(c.Elr), int32(c.LastKnown), int32(c.MinIsr)}
}

// describe returns a sentence for a fact, with the cluster's broker ids.
func (d *folder) describe(stream int, f evidence.Fact) string {
	if stream == controller {
		leader := "none"
		if f[2] != int32(kafka.Nobody) {
			leader = d.id(int(f[2]) - 1)
		}
		return fmt.Sprintf("%s; the partition now has leader %s (epoch %s), ISR %s, ELR %s and last known ELR %s",
			d.subject(f), leader, number(f[3]), d.ids(f[4]), d.ids(f[5]), d.ids(f[6]))
	}
	return d.brokerName(d.broker(stream)) + " " + d.predicate(d.kind(stream), f)
}

// predicate describes what a broker does.
func (d *folder) predicate(kind int, f evidence.Fact) string {
	switch kind {
	case learns:
		if f[0] == news {
			return "applies a metadata update in leader epoch " + number(f[1])
		}
		role := map[int32]string{asLeader: "becomes leader", asFollower: "becomes a follower"}[f[0]]
		return fmt.Sprintf("%s in epoch %s, with log end offset %s and high watermark %s", role, number(f[1]), number(f[2]), number(f[3]))
	case appends:
		return "appends a record at offset " + number(f[0])
	case raises:
		return "advances its high watermark to " + number(f[0])
	case proposes:
		return map[int32]string{shrinks: "sends AlterPartition to remove " + d.ids(f[1]) + " from the ISR", expands: "sends AlterPartition to add " + d.ids(f[1]) + " to the ISR",
			answered: "receives the AlterPartition response"}[f[0]]
	case hears:
		return "learns that it is unfenced"
	case files:
		return onDisk(&f)
	case lives:
		return map[int32]string{ended: "crashes", stopped: "completes a controlled shutdown", started: "starts with high watermark " + number(f[1])}[f[0]]
	case follows:
		if f[0] == cut {
			return "truncates its log to offset " + number(f[1])
		}
		return "receives a Fetch response with high watermark " + number(f[3]) + "; its log end offset is now " + number(f[1])
	}
	return fmt.Sprintf("receives a fetch from %s at offset %s", d.brokerName(kind-records0), number(f[0]))
}

// subject describes the cause of a controller decision.
func (d *folder) subject(f evidence.Fact) string {
	name := d.brokerName(int(f[1]))
	switch f[0] {
	case fenced:
		return name + " is fenced"
	case unfenced:
		return name + " is unfenced"
	case registered:
		return name + " registers"
	case stopping:
		return name + " starts a controlled shutdown"
	case reconfigured:
		return minIsrKey + " changes to " + number(f[7])
	}
	return "the controller updates the metadata"
}

func number(v int32) string {
	if v == evidence.Any {
		return "?"
	}
	return fmt.Sprint(v)
}

// id returns the cluster's id for the model's broker b.
func (d *folder) id(b int) string {
	if b < 0 || b >= len(d.meta.brokers) {
		return "?"
	}
	return fmt.Sprint(d.meta.brokers[b])
}

func (d *folder) brokerName(b int) string { return "broker " + d.id(b) }

// ids formats a set of the model's brokers as Kafka does.
func (d *folder) ids(set int32) string {
	if set == evidence.Any {
		return "?"
	}
	var list []string
	for b := range d.meta.brokers {
		if kafka.Set(set).Has(b) {
			list = append(list, d.id(b))
		}
	}
	return "[" + strings.Join(list, ",") + "]"
}
