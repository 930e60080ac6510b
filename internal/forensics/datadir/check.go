package datadir

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"sort"

	"mc/internal/forensics/kafkalog"
)

// Partition is the state of a partition at the end of the input.
type Partition struct {
	Topic       string
	Index       int32
	TopicID     string  // empty if unknown
	Leader      int32   // or kafkalog.NoLeader, or kafkalog.Unknown
	NextEpoch   int32   // one more than the highest logged leader epoch, or 0
	Replicas    []int32 // empty if unknown
	ISR, ELR    []int32
	Starts      map[int32]int64   // each broker's last logged log start offset, which may be a local one
	Truncations map[int32][]int64 // the offsets to which each broker logged a truncation
	Deleted     bool              // the logs show the deletion of the topic with TopicID

	Compacted, Tiered, Preallocated bool // the topic's settings
}

// Severity orders findings.
type Severity int

// The severities, from worst to best.
const (
	Lost    Severity = iota // the leader or every replica lacks committed records
	AtRisk                  // another replica is damaged
	Unknown                 // the files show neither damage nor its absence
)

// Finding is a problem of one replica.
type Finding struct {
	Severity
	Broker int32 // negative if unknown
	// First and Last are inclusive. First is greater if the offsets are unknown.
	First, Last int64
	Holders     []int32 // the other brokers that have some or all of the records
	File        string
	Text        string // the predicate of a sentence about Broker
}

// Result is what the disks show about a partition.
type Result struct {
	Findings  []Finding // worst first
	Examined  []int32   // the brokers whose segments were read
	Behind    []int32   // the brokers whose copies may just be older than the latest committed records
	Tail, End int64     // the shortest of those copies lacks the Tail offsets before End
	Uneven    bool      // some shared offsets were compared only by leader epoch
	Compacted bool      // compaction prevents a complete comparison
	Remote    bool      // a replica relies on tiered storage for its oldest records
}

// replica is a folder with the offsets that its files give.
type replica struct {
	*folder
	span                   // from the log start offset to the log end offset
	highWatermark, cleaned int64
	logStart, flushed      int64
	thinned                int64 // the end of the last segment that shows compaction
	runs                   []run
	batches, has           spans // has also includes what compaction removed
}

type checker struct {
	Partition
	Result
	replicas []*replica
	complete bool // every replica was read to its end
	// The highest high watermark, cleaner checkpoint, log start offset and base
	// offset of an active segment.
	committed, cleaned, start, active int64
}

// Check examines and compares the replicas of a partition.
func (d *Disks) Check(p Partition) Result {
	k := key{p.Topic, p.Index}
	p.Compacted = p.Compacted || d.Cleaned(p.Topic, p.Index)
	c := &checker{Partition: p, complete: len(p.Replicas) > 0}
	// Without a live topic ID in the logs, all folders must belong to one topic.
	id := p.TopicID
	for _, f := range d.folders[k] {
		if id = cmp.Or(id, f.topicID); (p.TopicID == "" || p.Deleted) && !f.belongsTo(id) {
			return unexamined("has this partition under a different topic ID, and the logs do not show which ID is current")
		}
	}
	if p.Deleted {
		return Result{}
	}
	folders, err := d.summaries.load(d.folders[k])
	if err != nil {
		return unexamined("has segments that were not compared: " + err.Error())
	}
	c.load(folders, k)
	c.checkPresence(d, k)
	for _, r := range c.replicas {
		first := len(c.Findings)
		c.checkStart(r)
		c.checkSegments(r)
		c.checkEnd(r)
		c.checkAgreement(r)
		if len(c.Findings) == first { // Any other fault can also fail these checks.
			c.checkEpochs(r)
			c.checkCompacted(r)
		}
		for i := first; i < len(c.Findings) && !c.assigned(r.broker); i++ {
			c.Findings[i].Severity = Unknown
			c.Findings[i].Text += ", but a reassignment may have removed its replica"
		}
	}
	c.Result.Compacted, c.End = c.cleaned > 0, c.committed
	slices.SortStableFunc(c.Findings, func(a, b Finding) int { return cmp.Compare(a.Severity, b.Severity) })
	return c.Result
}

func unexamined(text string) Result {
	return Result{Findings: []Finding{{Severity: Unknown, Broker: kafkalog.Unknown, Last: -1, Text: text}}}
}

func (c *checker) load(folders []*folder, k key) {
	var deleted int64 // by DeleteRecords, which applies to all replicas
	gapped, unchecked := 0, false
	for _, f := range folders {
		if len(f.segments) == 0 || !f.belongsTo(c.TopicID) {
			continue
		}
		deleted = max(deleted, c.newReplica(f, k).logStart)
		if slices.ContainsFunc(f.segments, func(s *segment) bool { return s.gaps > 0 && s.fault == "" }) {
			gapped, unchecked = gapped+1, unchecked || f.offsets[cleanerFile] == nil
		}
	}
	slices.SortFunc(c.replicas, func(a, b *replica) int { return cmp.Or(cmp.Compare(a.broker, b.broker), cmp.Compare(a.path, b.path)) })
	// Gaps inside segments suggest compaction if every replica has them, or if the cleaner checkpoint is missing.
	c.Partition.Compacted = c.Partition.Compacted || gapped == len(c.replicas) || unchecked
	for _, r := range c.replicas {
		// The epoch cache shows a deletion before the checkpoint does, but a rebuilt cache also starts late.
		r.base = max(r.base, deleted, c.Starts[r.broker], min(r.epochStart(), c.start))
		var faulty []span
		for _, s := range r.segments {
			faulty = append(faulty, s.faulty)
		}
		// The cleaner of another replica explains a gap only if r has fetched compacted batches.
		_, has := union(faulty).split(span{r.base, min(r.end, c.cleaned, max(r.cleaned, r.thinned))})
		r.has = union(append(has, r.batches...))
	}
	c.complete = c.complete && !slices.ContainsFunc(c.Replicas, func(id int32) bool { return !slices.Contains(c.Examined, id) })
}

// checkPresence requires segments of each broker that can be elected, and of each
// directory whose checkpoint shows that its replica had committed records.
func (c *checker) checkPresence(d *Disks, k key) {
	var reported []int32
	for _, name := range slices.Sorted(maps.Keys(d.dirs)) {
		dir, text := d.dirs[name], ""
		examined, highWatermark := slices.Contains(c.Examined, dir.broker), dir.offsets[highWatermarkFile][k]
		// A checkpoint still lists a replica that has just moved to another directory of the broker.
		excused := examined
		if f := d.find(k, dir); f != nil {
			excused = len(f.segments) > 0 || !f.belongsTo(c.TopicID)
		}
		switch {
		case slices.Contains(reported, dir.broker):
			continue
		case !examined && c.eligible(dir.broker):
			text = "can be elected, but its data directories have no segment of this partition"
		case !excused && highWatermark > 0 && c.assigned(dir.broker):
			text = fmt.Sprintf("has high watermark %d, but its data directory has no segment of this partition", highWatermark)
		default:
			continue
		}
		c.complete, reported = false, append(reported, dir.broker)
		c.Findings = append(c.Findings, Finding{Severity: Unknown, Broker: dir.broker, Last: -1, File: name, Text: text})
	}
}

func (c *checker) newReplica(f *folder, k key) *replica {
	slices.SortStableFunc(f.segments, func(a, b *segment) int { return cmp.Compare(a.base, b.base) })
	last := f.segments[len(f.segments)-1]
	// A checkpoint beyond the end of the log can belong to an earlier topic, so it explains no gap.
	inLog := func(file string) int64 {
		if offset := f.offsets[file][k]; offset <= last.end {
			return offset
		}
		return 0
	}
	highWatermark, checkpointed := f.offsets[highWatermarkFile][k]
	r := &replica{folder: f, runs: make([]run, 0, f.loadedRuns()), span: span{f.segments[0].base, last.end},
		highWatermark: highWatermark, cleaned: inLog(cleanerFile), logStart: inLog(logStartFile), flushed: f.offsets[recoveryFile][k]}
	for i, s := range f.segments {
		if s.isCleaned() {
			r.thinned = s.end
		}
		if i+1 < len(f.segments) {
			s.faulty.end = min(s.faulty.end, f.segments[i+1].base)
			// The cleaner of a running broker can be ahead of the copy of its checkpoint.
			if c.Partition.Compacted && !f.stopped {
				c.cleaned = max(c.cleaned, min(r.thinned, f.segments[i+1].base))
			}
		}
		for _, run := range s.runs {
			if n := len(r.runs); n == 0 || run.base >= r.runs[n-1].end {
				r.runs, r.batches = append(r.runs, run), r.batches.with(run.span)
			}
		}
		c.complete = c.complete && !s.unknown && !f.partial
	}
	if f.broker < 0 {
		c.report(Unknown, r, f.path, span{}, nil, "has a data directory without a readable "+nodeIDFile)
	} else if c.Examined = append(c.Examined, f.broker); !checkpointed && r.end > 0 && c.assigned(f.broker) {
		c.report(Unknown, r, f.name, span{}, nil, "has no "+highWatermarkFile+" that lists this partition")
	}
	for _, u := range slices.Concat(f.directory.unreadable, f.unreadable) {
		c.report(Unknown, r, u.Path, span{}, nil, "has a file that cannot be read: "+u.Err.Error())
	}
	c.replicas = append(c.replicas, r)
	c.committed, c.cleaned = max(c.committed, r.highWatermark), max(c.cleaned, r.cleaned)
	c.start, c.active = max(c.start, r.base), max(c.active, last.base)
	return r
}

// assigned reports whether a broker may have a replica.
func (c *checker) assigned(id int32) bool {
	return len(c.Replicas) == 0 || id < 0 || slices.Contains(c.Replicas, id) || c.eligible(id)
}

func (c *checker) eligible(id int32) bool {
	return id >= 0 && id == c.Leader || slices.Contains(c.ISR, id) || slices.Contains(c.ELR, id)
}

func (c *checker) leads(r *replica) bool {
	return r.broker >= 0 && r.broker == c.Leader && !r.stopped
}

func (c *checker) report(severity Severity, r *replica, file string, s span, holders []int32, text string) {
	if s.empty() {
		s = span{}
	}
	if r.partial {
		severity, text = Unknown, text+", but its copy is incomplete"
	}
	c.Findings = append(c.Findings, Finding{severity, r.broker, s.base, s.end - 1, holders, file, text})
}

// holders returns the brokers, other than that of r, that have some offsets of s.
func (c *checker) holders(r *replica, s span) (ids []int32) {
	for _, o := range c.replicas {
		if inside, _ := o.has.split(s); inside != nil && o.broker >= 0 && o.broker != r.broker {
			ids = append(ids, o.broker)
		}
	}
	return slices.Compact(ids)
}

// lacks reports offsets that r cannot serve. They are lost if r leads or no replica can have them.
func (c *checker) lacks(r *replica, file string, s span, text string) {
	severity, committed := AtRisk, s.within(span{0, c.committed})
	var held []span
	for _, o := range c.replicas {
		inside, _ := o.has.split(s)
		if held = append(held, inside...); o != r && c.Leader != kafkalog.NoLeader {
			held = append(held, span{max(o.end, c.requiredEnd(o)), math.MaxInt64}) // o may have fetched them since.
		}
	}
	if !committed.empty() && c.leads(r) {
		severity, s = Lost, committed
	} else if _, nowhere := union(held).split(committed); nowhere != nil && c.complete {
		severity, s = Lost, nowhere[0]
	}
	c.report(severity, r, file, s, c.holders(r, s), text)
}

// checkStart looks for oldest segments that Kafka did not delete. Retention moves the start
// of the epoch cache, and removing a file does not. Only the logs show a tiered topic's local retention.
func (c *checker) checkStart(r *replica) {
	s := span{max(r.epochStart(), r.logStart, c.Starts[r.broker]), r.segments[0].base}
	c.Remote = c.Remote || c.Tiered && max(r.epochStart(), r.logStart) < s.end
	if holders := c.holders(r, s); !s.empty() && (r.epochs != nil || holders != nil) && (!c.Tiered || c.Starts[r.broker] > 0) {
		c.report(Unknown, r, r.path, s, holders, fmt.Sprintf("has no segment for %v, and no checkpoint or log line shows a deletion of them", s))
	}
}

// unfinished reports whether the last segment of r ends in an unfinished write,
// which log recovery removes. Kafka skips recovery after a clean shutdown.
func (c *checker) unfinished(r *replica) bool {
	torn := r.segments[len(r.segments)-1].torn
	return torn != noTear && (!r.stopped || r.end >= c.committed && torn != garbled)
}

// checkSegments looks for damaged batches and gaps between the start and the end of r.
func (c *checker) checkSegments(r *replica) {
	for i, s := range r.segments {
		last, next := i == len(r.segments)-1, s.end
		if !last {
			next = r.segments[i+1].base
		}
		faulty := s.faulty.within(span{r.base, math.MaxInt64})
		if faulty.end == math.MaxInt64 {
			faulty.end = c.committed
		}
		switch {
		case s.fault == "" || last && c.unfinished(r):
		case s.unknown:
			c.report(Unknown, r, s.file, span{}, nil, "has a segment that was not examined: "+s.fault)
		case last && c.Preallocated && !r.stopped:
			c.report(Unknown, r, s.file, span{}, nil, "has a preallocated segment that is damaged or changed during the copy: "+s.fault)
		case faulty.empty():
			c.report(riskIf(last || next > r.base), r, s.file, span{}, nil, "has a damaged segment: "+s.fault)
		default:
			c.lacks(r, s.file, faulty, fmt.Sprintf("cannot serve %v: %s", faulty, s.fault))
		}
		mixed := !r.stopped && c.truncated(r, s.base, s.end) // The copy of the next segment can precede the truncation.
		if next < s.end {
			// The cleaner may have merged the segments during the copy. Only a copy can have two with one base offset.
			c.report(riskIf(!c.Partition.Compacted && next != s.base && !mixed), r, s.file, span{next, s.end}, nil, fmt.Sprintf("has two segments for %v", span{next, s.end}))
		}
		if epoch := r.epochAt(s.end); len(s.runs) > 0 && next >= s.end && 0 <= epoch && epoch < s.runs[len(s.runs)-1].epoch {
			c.report(riskIf(!mixed), r, s.file, span{}, nil, fmt.Sprintf("has a segment that ends with a higher leader epoch than the next one, which begins with epoch %d", epoch))
		}
		if s.gaps > maxGaps && s.lastGap > max(c.cleaned, r.base) {
			c.report(Unknown, r, s.file, span{}, nil, fmt.Sprintf("has a segment with %d gaps, which no cleaner checkpoint covers", s.gaps))
		}
		_, gaps := r.has.split(span{max(s.base, r.base), next})
		for _, gap := range gaps {
			if gap.within(s.faulty).empty() {
				c.checkGap(r, s, gap, mixed)
			}
		}
	}
}

func (c *checker) checkGap(r *replica, s *segment, gap span, mixed bool) {
	// Retention can overtake the copy at any segment, and the logs can be older than the copy.
	retention := c.Tiered || slices.ContainsFunc(c.replicas, func(o *replica) bool { return o.base > 0 })
	switch holders := c.holders(r, gap); {
	case c.Partition.Compacted && (gap.base < c.active || holders == nil):
		c.report(Unknown, r, s.file, gap, holders, fmt.Sprintf("lacks %v, and no cleaner checkpoint shows that compaction removed them", gap))
	case mixed || !r.stopped && (retention || slices.ContainsFunc(r.segments[1:], func(s *segment) bool { return s.base == r.epochStart() })):
		c.report(Unknown, r, s.file, gap, holders, fmt.Sprintf("lacks %v, unless retention or a truncation removed them during the copy", gap))
	default:
		c.lacks(r, s.file, gap, fmt.Sprintf("lacks %v, although its log continues after them", gap))
	}
}

// checkCompacted looks for missing records that compaction does not explain.
func (c *checker) checkCompacted(r *replica) {
	cleaned := span{r.base, min(r.end, c.cleaned)}
	var between []span
	for i, next := range r.segments[1:] {
		between = append(between, cleaned.within(span{r.segments[i].end, next.base}))
	}
	_, gaps := r.batches.split(cleaned)
	for _, o := range c.replicas {
		suspects := between
		if r.stopped && o.stopped || r.end == o.end { // Under traffic, a checkpoint need not match the copied segments.
			suspects = slices.Concat(between, gaps, spans{cleaned})
		}
		for i, s := range suspects {
			s = s.within(span{o.base, o.cleaned})
			kept, _ := o.records(s, i >= len(between)) // Expired tombstones often leave gaps inside a segment.
			// The keys below o.cleaned are distinct, so each later offset replaces at most one record.
			if _, has := r.records(s, false); kept-has > c.cleaned-o.cleaned {
				c.report(Unknown, r, r.path, s, []int32{o.broker}, fmt.Sprintf("differs from broker %d at %v: one has lost records, or the other has missed their tombstones", o.broker, s))
				return
			}
		}
	}
	if i := slices.IndexFunc(between, func(s span) bool { return s.base < r.cleaned && r.cleaned <= s.end }); i >= 0 {
		c.report(Unknown, r, r.path, between[i], nil, fmt.Sprintf("has no record at %v, although compaction keeps the last batch that it cleans", between[i]))
	}
}

// records returns bounds on the number of records that r has in s. If lasting is true, it omits those that can expire.
func (r *replica) records(s span, lasting bool) (least, most int64) {
	for _, x := range r.runsFrom(s.base) {
		both := x.within(s)
		if both.empty() {
			break
		}
		if lasting {
			x.records -= x.expiring
		}
		least, most = least+max(0, x.records-(both.base-x.base)-(x.end-both.end)), most+x.records
	}
	return least, most
}

// requiredEnd returns the offset that the copy of r must reach. A running broker's
// segments can be older than any high watermark in the input, including its own.
func (c *checker) requiredEnd(r *replica) int64 {
	// An ordinary truncation stops at the end of a leader epoch.
	continues := func(o *replica) bool {
		return o.base < r.end && r.end < min(o.end, o.highWatermark) && o.epochAt(r.end) == r.epochAt(r.end-1) && !c.truncated(o, r.end, r.end)
	}
	switch {
	case c.eligible(r.broker) && (c.Leader == kafkalog.NoLeader || r.broker != c.Leader && !slices.Contains(c.ISR, r.broker)),
		c.eligible(r.broker) && c.truncated(r, r.end, r.end) && slices.ContainsFunc(c.replicas, continues):
		return c.committed
	case r.stopped:
		return r.highWatermark
	}
	return 0
}

// truncated reports whether the broker of r logged a truncation to an offset from low to high.
func (c *checker) truncated(r *replica, low, high int64) bool {
	return slices.ContainsFunc(c.Truncations[r.broker], func(to int64) bool { return low <= to && to <= high })
}

// checkEnd looks for committed offsets after the end of r.
func (c *checker) checkEnd(r *replica) {
	last, required, tail := r.segments[len(r.segments)-1], span{r.end, c.requiredEnd(r)}, span{r.end, c.committed}
	torn := last.torn > padded || last.torn == padded && !c.Preallocated
	// A checkpoint is often newer than the copied segments, but seldom by a whole segment on every broker.
	plausible := func(o *replica) bool { return o.end >= r.highWatermark || o.end >= o.flushed && len(o.runs) > 0 }
	switch holders := c.holders(r, tail); {
	case r.stopped && r.end < r.flushed && required.empty():
		c.report(Unknown, r, last.file, span{r.end, r.flushed}, holders, fmt.Sprintf("stopped cleanly, but its log ends before the flushed %v", span{r.end, r.flushed}))
	case tail.empty() || last.fault != "" && !c.unfinished(r) && last.faulty.base == last.end: // checkSegments reports the fault.
	case !required.empty() && r.stopped:
		c.lacks(r, last.file, required, fmt.Sprintf("stopped cleanly, but its log ends before the committed %v", required))
	case !required.empty():
		c.report(AtRisk, r, last.file, tail, holders, fmt.Sprintf("can be elected, but its log ends before the committed %v", tail))
	case torn && (c.eligible(r.broker) || r.end < r.highWatermark):
		c.report(Unknown, r, last.file, tail, holders, fmt.Sprintf("cannot serve %v, unless it crashed or was copied during a write: %s", tail, last.fault))
	case r.end < r.highWatermark && (c.Leader == kafkalog.NoLeader || len(r.runs) == 0):
		c.report(Unknown, r, last.file, tail, holders, fmt.Sprintf("lacks the committed %v, although its high watermark is beyond the end of its log", tail))
	case !slices.ContainsFunc(c.replicas, plausible):
		c.report(Unknown, r, last.file, tail, holders, fmt.Sprintf("lacks the committed %v, and every copy is empty or ends before its recovery point", tail))
	default:
		c.Behind, c.Tail = append(c.Behind, r.broker), max(c.Tail, tail.end-tail.base)
	}
}

// checkEpochs compares the leader epoch cache, by which replicas truncate, with the batches.
// A running broker's cache can precede an election, or follow a deletion or a truncation.
func (c *checker) checkEpochs(r *replica) {
	file, latest := r.path+"/"+epochFile, r.epochAt(r.end-1)
	// confirmed reports whether the logs, or the batches of a replica other than except, allow an epoch.
	confirmed := func(epoch int32, except *replica) bool {
		return c.NextEpoch == 0 || epoch < c.NextEpoch || slices.ContainsFunc(c.replicas, func(o *replica) bool { return o != except && epoch <= o.epochAt(o.end-1) })
	}
	for _, x := range r.runs {
		for _, offset := range []int64{x.base, min(max(x.base, r.base), x.end-1), x.end - 1} {
			i := sort.Search(len(r.epochs), func(i int) bool { return r.epochs[i].Offset > offset }) - 1
			switch {
			case x.epoch < 0 || r.unreadable != nil || i >= 0 && r.epochs[i].Epoch == x.epoch:
				continue
			case r.epochs == nil || i < 0 && offset >= r.base:
				c.report(Unknown, r, file, span{}, nil, fmt.Sprintf("has no checkpointed leader epoch for offset %d", offset))
			case i < 0, !r.stopped && r.epochs[len(r.epochs)-1].Epoch < x.epoch && x.epoch <= latest && confirmed(x.epoch, r),
				!r.stopped && latest < r.epochs[i].Epoch && c.truncated(r, r.epochs[i].Offset, offset):
				continue
			default:
				c.report(riskIf(r.stopped), r, file, span{}, nil, fmt.Sprintf("has checkpointed leader epoch %d for offset %d, but the batch has epoch %d", r.epochs[i].Epoch, offset, x.epoch))
			}
			return
		}
	}
	for _, e := range r.epochs[max(0, len(r.epochs)-1):] { // The last entry may have no batch.
		if r.stopped && e.Offset > r.end || !confirmed(e.Epoch, nil) {
			c.report(Unknown, r, file, span{}, nil, fmt.Sprintf("has checkpointed leader epoch %d for offset %d, which no batch or log line confirms", e.Epoch, e.Offset))
		}
	}
}

func riskIf(certain bool) Severity {
	if certain {
		return AtRisk
	}
	return Unknown
}

// checkAgreement looks for records of other replicas in whose place r has
// different ones. An uncommitted tail may differ, because r truncates it.
func (c *checker) checkAgreement(r *replica) {
	first := len(c.Findings)
	for _, o := range c.replicas {
		if o == r {
			continue
		}
		different, relabeled, common, skipped := compare(r.runs, o.runs, c.cleaned)
		c.Uneven = c.Uneven || skipped
		for n, s := range slices.Concat(different, relabeled) {
			committed := s.within(span{0, o.highWatermark})
			severity, subject := AtRisk, "records"
			if n >= len(different) {
				subject = "leader epoch"
			}
			// obsolete reports whether x has a tail from an earlier leader epoch than y.
			obsolete := func(x, y *replica) bool { return s.base >= common && x.epochAt(x.end-1) < y.epochAt(y.end-1) }
			switch {
			case c.Partition.Compacted && s.base < c.active && r.epochAt(s.base) == o.epochAt(s.base):
				severity = Unknown // The cleaner may be rewriting the batches.
			case obsolete(r, o) && c.truncated(r, max(common, c.requiredEnd(r)), s.base), obsolete(o, r) && c.truncated(o, max(common, c.requiredEnd(o)), s.base):
				continue // The broker removed the tail after the copy.
			case s.base >= common && (committed.empty() || s.base >= r.highWatermark && !c.eligible(r.broker)):
				continue
			case obsolete(r, o) && s.base >= r.highWatermark:
				severity = riskIf(s.base < c.requiredEnd(r))
			case !committed.empty() && c.leads(r) && n < len(different):
				severity, s = Lost, committed
			}
			same := func(f Finding) bool { return f.Severity == severity && f.First == s.base && f.Last == s.end-1 }
			if i := slices.IndexFunc(c.Findings[first:], same); i >= 0 {
				c.Findings[first+i].Holders = append(c.Findings[first+i].Holders, o.broker)
			} else if len(c.Findings) < first+maxGaps || severity == Lost {
				c.report(severity, r, r.path, s, []int32{o.broker}, fmt.Sprintf("disagrees with another replica about the %s at %v", subject, s))
			}
		}
	}
}

// runsFrom returns the runs that end after offset.
func (r *replica) runsFrom(offset int64) []run {
	return r.runs[sort.Search(len(r.runs), func(i int) bool { return r.runs[i].end > offset }):]
}

// epochAt returns the leader epoch of the first run that ends after offset, or -1.
func (r *replica) epochAt(offset int64) int32 {
	if runs := r.runsFrom(offset); len(runs) > 0 {
		return runs[0].epoch
	}
	return -1
}
