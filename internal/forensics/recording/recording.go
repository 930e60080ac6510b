package recording

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"mc/model"
	"mc/model/evidence"
	"mc/model/kafka"
)

// config is what stands in config.json.
type config struct {
	Version  string `json:"version"`
	MinIsr   int    `json:"minisr"`
	Settings string `json:"topic_cfg"` // of the topic
}

// Open reads the recording in a directory or in a tar or zip archive. Use [Inspect]
// to find out whether the recording is complete.
func Open(dir string, o evidence.Options) (*evidence.Recording[kafka.State], error) {
	d, err := read(dir, o)
	if err != nil {
		return nil, err
	}
	return d.recording()
}

// read parses the files of a recording.
func read(dir string, o evidence.Options) (*folder, error) {
	in, err := readInventory(dir)
	if err != nil {
		return nil, err
	}
	var c config
	if f := in.named[configFile]; f != nil {
		if err := decodeJSON(f.text, &c); err != nil {
			return nil, fmt.Errorf("%s: %w", configFile, err)
		}
	}
	meta, err := readMetadata(in.named[dumpFile], c, &o)
	if err != nil {
		return nil, err
	}
	if len(meta.brokers) < 2 || len(meta.brokers) > kafka.MaxBrokers {
		return nil, fmt.Errorf("metadata.dump.txt: the partition has %d replicas; the model supports 2 to %d", len(meta.brokers), kafka.MaxBrokers)
	}
	o.Until = meta.until
	d := &folder{config: c, Options: o, meta: meta, streams: streams(len(meta.brokers)), seen: map[int]bool{}, silences: map[int][][2]int64{}}
	return d, d.readLogs(in)
}

// folder is a recording while it is read.
type folder struct {
	config
	evidence.Options
	streams
	meta     *metadata
	lines    []evidence.Line
	seen     map[int]bool // kinds of streams that have lines
	missing  []string     // brokers without a log
	gaps     []string
	notes    []string
	lost     int                // how often a broker came back with less than it had
	silences map[int][][2]int64 // of each broker
	scale
}

func (d *folder) readLogs(in *inventory) error {
	var logs []*logged
	for b, id := range d.meta.brokers {
		f := in.logOf(id)
		if f == nil {
			d.missing = append(d.missing, fmt.Sprintf("broker %d", id))
			continue
		}
		logs = append(logs, &logged{streams: d.streams, meta: d.meta, b: b, input: f, file: path.Base(f.Name),
			acks: in.acksOf(id), seen: d.seen, clock: d.meta.newClock()})
	}
	if err := in.readLogs(logs); err != nil {
		return err
	}
	d.lines = d.meta.lines
	for _, l := range logs {
		if err := l.finish(); err != nil {
			return err
		}
		d.lines, d.lost = append(d.lines, l.lines...), d.lost+l.lost
		d.notes = append(d.notes, l.notes...)
		d.silences[l.b] = l.silences
	}
	if f := in.named[stepsFile]; f != nil {
		if err := d.readFiles(f.text); err != nil {
			return err
		}
	}
	if d.Until > 0 {
		d.lines = slices.DeleteFunc(d.lines, func(l evidence.Line) bool { return l.At > d.Until })
	}
	slices.SortStableFunc(d.lines, func(x, y evidence.Line) int { return cmp.Compare(x.At, y.At) })
	d.findGaps(logs)
	d.screenFetches()
	return nil
}

// recording puts everything together.
func (d *folder) recording() (*evidence.Recording[kafka.State], error) {
	r := &evidence.Recording[kafka.State]{Streams: d.streams.names(), Start: start, Partition: d.meta.name()}
	for b, id := range d.meta.brokers {
		r.Legend = append(r.Legend, evidence.LegendEntry{Name: fmt.Sprintf("b%d", b+1), Is: fmt.Sprintf("broker %d", id)})
	}
	if err := errors.Join(d.release(r), d.choose()); err != nil {
		return nil, err
	}
	d.rescale(r)
	if err := d.bounds(r); err != nil {
		return nil, err
	}
	r.Lines = d.lines
	for name, value := range d.Set {
		r.Set[name] = value
	}
	r.Notes = slices.Concat(d.notes, d.gaps)
	for _, operation := range d.meta.unmodelled {
		r.Notes = append(r.Notes, operation+"; line-by-line matching does not support this")
	}
	if d.Until > 0 {
		r.Partial, r.Beyond = append(r.Partial, "events after "+clockTime(d.Until)), d.beyond
	}
	if d.meta.ordered > 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("metadata.dump.txt:%d reorders the replicas; the model keeps the initial order for failovers", d.meta.ordered))
	}
	v := viewer{streams: d.streams, minIsr: d.meta.minIsr, quiet: map[int]bool{}, grouped: r.Scale != nil && r.Scale.Between > 0}
	d.silence(r, &v)
	if v.quiet[appends] {
		d.withoutRecords(r)
	}
	r.Ways, r.Stale = v.ways, v.stale
	r.Told, r.Names = d.told, func(shown [][]int) []evidence.LegendEntry { return d.names(r, shown) }
	return r, nil
}

// beyond is evidence.Recording.Beyond where the reading ends at a time.
func (d *folder) beyond(stream int) int64 {
	if stream == controller {
		return d.Until
	}
	kind := d.kind(stream)
	for _, s := range d.silences[d.broker(stream)] {
		if s[0] <= d.Until && d.Until < s[1] && lies(kind) {
			return s[0]
		}
	}
	switch kind {
	case learns:
		return d.Until - metadataLag
	case hears:
		return d.Until - heartbeat
	}
	return d.Until
}

// start is the model's own: everybody has learned of the partition that was just created.
func start(m *model.Model[kafka.State]) (s kafka.State, err error) {
	m.Init(func(first kafka.State) { s = first })
	return s, nil
}

// release is the generation of the model that the brokers ran.
func (d *folder) release(r *evidence.Recording[kafka.State]) error {
	elr := d.meta.features["eligible.leader.replicas.version"] > 0
	release, because := d.Release, "you requested that release"
	if release == "" {
		release, because = d.Version, "config.json says that the brokers ran "+d.Version
	}
	if release == "" {
		return errors.New("config.json: no version is recorded; specify the brokers' release, such as 4.1")
	}
	meant, err := kafka.Variants.Resolve(release)
	if err != nil {
		return fmt.Errorf("config.json: %w", err)
	}
	newer := !strings.HasPrefix(meant.Name, "4.0") && strings.HasPrefix(meant.Name, "4.")
	release = meant.Name
	r.Set = map[string]string{"generation": release}
	maps.Copy(r.Set, meant.Set)
	switch {
	case release == "4.0" && elr:
		r.Set["generation"] = "4.0-elr"
		because += ", and the metadata log has eligible.leader.replicas.version=1"
	case newer && !elr && d.meta.features["metadata.version"] > 0:
		r.Set["elr"], r.Set["recovery"] = "off", "none"
		because += ", and the metadata log does not have eligible.leader.replicas.version=1"
	}
	if chosen, given := d.Set["generation"]; given && chosen != r.Set["generation"] {
		// The recorded patch release belongs to the generation that the user replaced.
		delete(r.Set, kafka.Variants.VersionKey())
		r.Set["generation"], because = chosen, "you set the constant generation"
	}
	r.Because = append(r.Because, "mc used the model of version "+r.Set["generation"]+" because "+because+".")
	return nil
}

// bounds make room for what was recorded.
func (d *folder) bounds(r *evidence.Recording[kafka.State]) error {
	records, stops, times := 0, 0, map[int]int{}
	for i := range d.lines {
		l := &d.lines[i]
		switch kind := d.kind(l.Stream); {
		case l.Stream == controller:
			times[int(l.Fact[0])]++
		case kind == appends:
			records++
		case kind == lives && l.Fact[0] == ended:
			stops++
		}
	}
	if d.meta.epochs > kafka.MaxLeaderEpoch {
		return fmt.Errorf("metadata.dump.txt: leader epoch %d exceeds the limit of %d; choose an earlier end time", d.meta.epochs, kafka.MaxLeaderEpoch)
	}
	n := func(v int) string { return strconv.Itoa(v) }
	for name, value := range map[string]string{
		"replicas": n(len(d.meta.brokers)), "min_insync_replicas": n(d.meta.minIsr), "records": n(records), "fetch_records": n(max(1, records)),
		"max_leader_epoch": n(d.meta.epochs), "process_crashes": n(stops), "session_expirations": n(times[fenced] + times[stopping]), "session_recoveries": n(times[unfenced]),
		"controlled_shutdowns": n(times[fenced] + times[stopping]), "planned_elections": n(d.meta.epochs), "lag_timeouts": "15", "checkpoints": n(d.checkpoints(r, stops)),
		"acks": "any", "track_acks": "with-hw", "restart": "in-steps", "fetch_response_hw": "either", "fetch_waits": "on",
	} {
		r.Set[name] = value
	}
	if times[reconfigured] > 0 {
		r.Set["min_isr_changes"] = n(times[reconfigured])
	}
	if d.meta.sameMinIsr {
		r.Set["same_min_isr"] = "on"
	}
	if d.meta.unclean {
		r.Set["unclean_elections"] = n(d.meta.epochs)
	}
	if d.lost > 0 {
		r.Set["power_failures"], r.Set["partial_loss"] = n(d.lost), "on"
	}
	return nil
}

// silence finds out what was not recorded.
func (d *folder) silence(r *evidence.Recording[kafka.State], v *viewer) {
	for kind, what := range map[int]string{
		records0: "fetch offsets of followers (DEBUG of kafka.cluster.Partition)",
		raises:   "high watermarks of leaders (DEBUG of kafka.cluster.Partition)",
		follows:  "fetch responses (TRACE of ReplicaFetcherThread)",
		appends:  "produced records (TRACE of UnifiedLog)",
		proposes: "AlterPartition requests (DEBUG of kafka.cluster.Partition)",
	} {
		if !d.logs(kind) {
			v.quiet[kind] = true
			r.Partial = append(r.Partial, what)
			d.gaps = append(d.gaps, "the logs do not show "+what)
		}
	}
	slices.Sort(r.Partial)
	for _, b := range d.missing {
		r.Partial = append(r.Partial, "the log of "+b)
		d.gaps = append(d.gaps, "the recording lacks the log of "+b)
	}
	slices.Sort(d.gaps)
}

// withoutRecords takes every log as empty, where nothing says what was appended: leaders,
// epochs, ISR and ELR are held against the model, what depends on records is not.
func (d *folder) withoutRecords(r *evidence.Recording[kafka.State]) {
	r.Set["records"], r.Set["fetch_records"] = "0", "1"
	r.Partial = append(r.Partial, "offsets, high watermarks, truncations and data loss (the model assumes empty logs)")
	r.Lines = slices.DeleteFunc(r.Lines, func(l evidence.Line) bool {
		kind := d.kind(l.Stream)
		return l.Stream != controller && (kind == follows || kind == raises || kind == files || kind >= records0)
	})
	for i := range r.Lines {
		l := &r.Lines[i]
		switch {
		case l.Stream == controller:
		case d.kind(l.Stream) == learns:
			l.Fact[2], l.Fact[3] = evidence.Any, evidence.Any
		case d.kind(l.Stream) == lives:
			l.Fact[1], l.Fact[2] = evidence.Any, evidence.Any
		}
	}
}

// logs reports whether any broker has lines of a kind of stream, or of another that its level
// brings along.
func (d *folder) logs(kind int) bool {
	if (kind == raises || kind == proposes) && d.logs(records0) {
		return true
	}
	for k := range d.seen {
		if min(k, records0) == kind {
			return true
		}
	}
	return false
}
