package recording

import (
	"fmt"
	"slices"
	"strconv"

	"mc/internal/forensics/kafkalog"
	"mc/model/evidence"
	"mc/model/kafka"
)

// record is a record of the metadata log with its place in the dump.
type record struct {
	*kafkalog.Record
	line int
	text string
}

// metadata is what the dump of the controller's log tells.
type metadata struct {
	file     string
	features map[string]int
	minIsr   int       // when the partition was created
	created  int64     // when the partition was
	brokers  []int     // that have a replica, in the order of the start
	versions []version // by partition epoch
	epochs   int       // changes of the leader epoch
	isFenced map[int]bool
	until    int64 // when to end; 0 for the end
	ordered  int   // the line in which the replicas come in another order first; 0 if they never do

	static     config
	settings   map[setting]string
	sameMinIsr bool    // the controller cleared the ELR although min ISR kept its value
	unclean    bool    // unclean election was enabled when the partition was created
	initial    []int32 // brokers, as the records list them
	assignment []int32 // the current replicas
	midnight   int64   // Unix milliseconds of time zero
	end        int64   // the time of the last batch
	unmodelled []string

	topic, topicID string
	partition      int
	at             kafka.Controller
	lines          []evidence.Line
}

// version is what a partition epoch stands for: how many changes that are no mere order of
// replicas, and the leader epoch.
type version struct {
	changes, leaderEpoch int
	at                   int64
}

// readMetadata replays the dump for the partition and the period that o selects.
func readMetadata(dump *inputFile, c config, o *evidence.Options) (*metadata, error) {
	const file = dumpFile
	m := &metadata{file: file, topic: o.Topic, partition: o.Partition, until: o.Until, features: map[string]int{}, isFenced: map[int]bool{},
		static: c, settings: map[setting]string{}}
	for rest := dump.records; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].Batch == rest[0].Batch {
			n++
		}
		ms := rest[0].Time.UnixMilli()
		if m.brokers == nil {
			m.midnight = ms - ms%day
		}
		m.end = ms - m.midnight
		m.decide(rest[:n], m.end)
		rest = rest[n:]
	}
	m.end = dump.reader.Time().UnixMilli() - m.midnight
	if m.brokers == nil {
		return nil, fmt.Errorf("%s: partition %d of topic %q is not created in this dump; choose another partition, or dump the log from its start", file, m.partition, m.topic)
	}
	if m.until > 0 && m.until < m.created {
		return nil, fmt.Errorf("%s: %s is created at %s; choose a later end time", file, m.name(), clockTime(m.created))
	}
	return m, nil
}

// name returns the partition's name as brokers log it.
func (m *metadata) name() string { return m.topic + "-" + strconv.Itoa(m.partition) }

// decided is what a record says, with the partition as it was before and is after it.
type decided struct {
	kind, broker, line int
	text               string
	unclean            bool
	before, after      kafka.Controller
}

// decide reads one batch: what the controller decided at about the same time, one thing
// after the other. The records of a partition come with that of the broker on whose account
// it changes, or on their own.
func (m *metadata) decide(batch []record, at int64) {
	if m.brokers != nil && m.until > 0 && at > m.until {
		return
	}
	var all []decided
	for _, r := range batch {
		d := decided{line: r.line, text: r.text, unclean: r.Recovering, broker: -1, before: m.at}
		if d.kind, d.broker = m.read(r, at); d.kind == 0 || m.brokers == nil {
			continue
		}
		if r.Kind == kafkalog.ELRCleared {
			if n := len(all); n > 0 && all[n-1].kind == reconfigured {
				all[n-1].after = m.at
				continue
			}
			// The request left the topic's value as it was.
			d.kind, m.at.MinIsr, m.sameMinIsr = reconfigured, uint8(m.currentMinIsr()), true
		}
		if d.kind != changed && d.kind != reconfigured {
			if d.broker = m.index(d.broker); d.broker < 0 {
				continue
			}
		}
		d.after = m.at
		all = append(all, d)
	}
	owned := make([]bool, len(all))
	for i := range all {
		owned[i] = all[i].kind == changed && onAccount(all, i)
	}
	for i, d := range all {
		if owned[i] {
			continue
		}
		if d.unclean {
			m.unsupported(m.file, d.line, uncleanElection)
		}
		m.lines = append(m.lines, evidence.Line{File: m.file, Number: d.line, At: at, Stream: controller, Fact: decision(d.kind, d.broker, &d.after), Text: d.text})
	}
}

// onAccount reports whether the partition changes on account of a broker: of one that is
// fenced, or registers after an unclean stop, of which the record comes next; or of one that
// is unfenced, and elected, or stops, of which it came before. That one is told with what the
// partition is then.
func onAccount(all []decided, i int) bool {
	d := &all[i]
	next := i + 1
	for next < len(all) && all[next].kind == changed {
		next++
	}
	if next < len(all) && (all[next].kind == fenced || all[next].kind == registered) && d.drops(all[next].broker) {
		return true
	}
	if i == 0 {
		return false
	}
	last := &all[i-1]
	elected := last.kind == unfenced && d.before.Leader == kafka.Nobody && d.after.Leader != kafka.Nobody
	if elected || last.kind == stopping && d.drops(last.broker) {
		last.after = d.after
		return true
	}
	return false
}

// drops reports whether a broker leads no more, or has left the ISR or the ELR.
func (d *decided) drops(b int) bool {
	was, is := &d.before, &d.after
	return was.Leader == kafka.NodeOf(b) && is.Leader != was.Leader || was.Isr.Has(b) && !is.Isr.Has(b) || was.Elr.Has(b) && !is.Elr.Has(b)
}

// read takes over one record. It reports what that tells: that the partition has changed, or
// something of a broker.
func (m *metadata) read(r record, at int64) (kind, broker int) {
	ours, id := r.TopicID == m.topicID && int(r.Partition) == m.partition, int(r.Broker)
	if m.brokers != nil && r.Legacy {
		m.unsupported(m.file, r.line, "the metadata version is older than 3.3-IV2")
	}
	switch r.Kind {
	case kafkalog.FeatureChanged:
		level, _ := strconv.Atoi(r.Value)
		if m.brokers != nil && m.features[r.Name] != level && (r.Name == "metadata.version" || r.Name == "eligible.leader.replicas.version") {
			m.unsupported(m.file, r.line, r.Name+" changes")
		}
		m.features[r.Name] = level
	case kafkalog.ConfigChanged:
		return m.configure(r), -1
	case kafkalog.TopicDeleted:
		if r.TopicID == m.topicID {
			m.unsupported(m.file, r.line, "the topic is deleted")
		}
	case kafkalog.BrokerUnregistered:
		if m.brokers != nil {
			m.unsupported(m.file, r.line, "a broker is unregistered")
		}
	case kafkalog.TopicCreated:
		if m.topicID == "" && (m.topic == "" || r.Topic == m.topic) {
			m.topic, m.topicID = r.Topic, r.TopicID
		}
	case kafkalog.PartitionCreated, kafkalog.PartitionState:
		if ours {
			m.create(r, at)
		}
	case kafkalog.PartitionChanged:
		if ours && m.brokers != nil {
			return m.change(r), -1
		}
	case kafkalog.ELRCleared:
		// The partition epoch changes only if there is something to clear.
		if m.brokers != nil && m.at.Elr|m.at.LastKnown != 0 && (r.Topic == "" || r.Topic == m.topic) {
			m.at.Elr, m.at.LastKnown = 0, 0
			m.count(true)
			return changed, -1
		}
	case kafkalog.BrokerRegistered:
		if m.index(id) >= 0 && !m.isFenced[id] {
			m.unsupported(m.file, r.line, "a broker registers again before it is fenced")
		}
		m.isFenced[id] = true
		return registered, id
	case kafkalog.BrokerFenced:
		// The controller fences a fenced broker again when its process exits.
		if !m.isFenced[id] {
			m.isFenced[id] = true
			return fenced, id
		}
	case kafkalog.BrokerUnfenced:
		if m.isFenced[id] {
			m.isFenced[id] = false
			return unfenced, id
		}
	case kafkalog.ControlledShutdown:
		return stopping, id
	}
	return 0, 0
}

func (m *metadata) create(r record, at int64) {
	m.created, m.brokers = at, []int{}
	for _, id := range r.Replicas {
		m.brokers = append(m.brokers, int(id))
	}
	m.at.Isr, m.at.Leader = m.members(r.ISR), m.node(r.Leader)
	m.versions = []version{{at: at}}
	m.initial, m.assignment = r.Replicas, r.Replicas
	m.minIsr, m.unclean = m.currentMinIsr(), m.uncleanEnabled()
	if m.until > 0 && m.until < at-day/2 {
		m.until += day
	}
	if r.PartitionEpoch > 0 || len(r.ISR) != len(m.brokers) || m.at.Leader != kafka.NodeOf(0) {
		m.unsupported(m.file, r.line, "the partition does not start in epoch 0 with all replicas in the ISR")
	}
}

// change takes over a record of a change. One of the order of replicas alone is nothing that
// the model has, but it counts.
func (m *metadata) change(r record) int {
	m.screen(r)
	if r.Replicas != nil && !slices.Equal(r.Replicas, m.initial) && m.ordered == 0 {
		m.ordered = r.line
	}
	if !r.Elected && r.ISR == nil && r.ELR == nil && r.LastKnownELR == nil {
		m.count(false)
		return 0
	}
	if r.ISR != nil {
		m.at.Isr = m.members(r.ISR)
	}
	if r.ELR != nil {
		m.at.Elr = m.members(r.ELR)
	}
	if r.LastKnownELR != nil {
		m.at.LastKnown = m.members(r.LastKnownELR)
	}
	if r.Elected {
		m.at.Leader = m.node(r.Leader)
		m.at.Epoch++
		m.epochs++
	}
	m.count(true)
	return changed
}

func (m *metadata) count(is bool) {
	v := m.versions[len(m.versions)-1]
	if is {
		v.changes++
	}
	v.leaderEpoch, v.at = m.epochs, m.end
	m.versions = append(m.versions, v)
}

// index is a broker's place among those with a replica, or -1.
func (m *metadata) index(id int) int {
	for i, b := range m.brokers {
		if b == id {
			return i
		}
	}
	return -1
}

func (m *metadata) node(id int32) kafka.Node { return kafka.NodeOf(m.index(int(id))) }

func (m *metadata) members(ids []int32) (s kafka.Set) {
	for _, id := range ids {
		if i := m.index(int(id)); i >= 0 {
			s |= kafka.Of(i)
		}
	}
	return s
}

// version is how many changes of the model a partition epoch stands for.
func (m *metadata) version(epoch int) int32 {
	if epoch < 0 || epoch >= len(m.versions) {
		return contradicted
	}
	return int32(m.versions[epoch].changes)
}

// versionOf is version where a line says of which leader epoch it is.
func (m *metadata) versionOf(epoch, leaderEpoch int) int32 {
	v := m.version(epoch)
	if v == contradicted || m.versions[epoch].leaderEpoch != leaderEpoch {
		return contradicted
	}
	return v
}
