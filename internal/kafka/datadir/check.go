package datadir

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"mc/internal/kafka/kafkalog"
)

// Partition is the state of a partition at the end of the input.
type Partition struct {
	Topic    string
	Index    int32
	TopicID  string  // empty if unknown
	Leader   int32   // negative if there is none
	Replicas []int32 // empty if unknown
	ISR, ELR []int32
	// Since holds the time at which the metadata log last made a broker the leader
	// or added it to the ISR. An older copy of its disk does not show that role.
	Since map[int32]int64
	// Ended holds the time at which the metadata log ended each leader epoch.
	Ended map[int32]int64
	// Compacted and Tiered give the topic's cleanup.policy and remote.storage.enable.
	Compacted, Tiered bool
	Deleted           bool // the logs show the deletion of the topic with TopicID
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
	Findings []Finding // worst first
	Examined []int32   // the brokers whose segments were read
	// Uneven reports that some records were not compared, because the copies start or end at different offsets.
	Uneven bool
	// Compacted reports that compaction prevents a complete comparison.
	Compacted bool
	// Remote reports that a replica relies on tiered storage for its oldest records.
	Remote bool
}

// copySkew is the uncertainty, in milliseconds, of the time of a copy.
const copySkew = 1000

// replica is a folder with the offsets that its files give.
type replica struct {
	*folder
	span                   // from the log start offset to the log end offset
	highWatermark, cleaned int64
	logStart, copied       int64
	runs                   []run
	has                    spans // includes what compaction removed
	current                bool  // the copy is not older than the broker's role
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
	c := &checker{Partition: p, complete: len(p.Replicas) > 0}
	// Without a live topic ID in the logs, all folders must belong to one topic.
	id := p.TopicID
	for _, f := range d.folders[key{p.Topic, p.Index}] {
		if id = cmp.Or(id, f.topicID); (p.TopicID == "" || p.Deleted) && !f.belongsTo(id) {
			return Result{Findings: []Finding{{Severity: Unknown, Broker: kafkalog.Unknown, Last: -1,
				Text: "has this partition under a different topic ID, and the logs do not show which ID is current"}}}
		}
	}
	if p.Deleted {
		return Result{}
	}
	c.load(d)
	c.checkPresence(d)
	for _, r := range c.replicas {
		if !c.assigned(r.broker) && r.copied > 0 {
			continue // The metadata log shows the removal, so the broker deletes the folder when it next runs.
		}
		first := len(c.Findings)
		c.checkStart(r)
		c.checkSegments(r)
		c.checkEnd(r)
		c.checkAgreement(r)
		if len(c.Findings) == first { // Any other fault also lowers the count.
			c.checkCount(r)
		}
		for i := first; i < len(c.Findings) && !c.assigned(r.broker); i++ {
			c.Findings[i].Severity = Unknown
			c.Findings[i].Text += ", but a reassignment may have removed its replica"
		}
	}
	c.checkHighWatermark()
	c.Result.Compacted = c.cleaned > 0
	slices.SortStableFunc(c.Findings, func(a, b Finding) int { return cmp.Compare(a.Severity, b.Severity) })
	return c.Result
}

func (c *checker) load(d *Disks) {
	k := key{c.Topic, c.Index}
	var deleted int64 // by DeleteRecords, which applies to all replicas
	gapped := 0
	for _, f := range d.folders[k] {
		if len(f.segments) == 0 || !f.belongsTo(c.TopicID) {
			continue
		}
		r := c.newReplica(f, k)
		r.copied = d.copied(f)
		r.current = r.copied == 0 || r.copied >= c.Since[r.broker]
		deleted = max(deleted, r.logStart)
		if slices.ContainsFunc(f.segments, func(s *segment) bool { return s.gaps > 0 && s.fault == "" }) {
			gapped++
			c.Partition.Compacted = c.Partition.Compacted || f.offsets[cleanerFile] == nil
		}
	}
	slices.SortFunc(c.replicas, func(a, b *replica) int { return cmp.Or(cmp.Compare(a.broker, b.broker), cmp.Compare(a.path, b.path)) })
	// Gaps inside segments suggest compaction if every replica has them, or if the cleaner checkpoint is missing.
	c.Partition.Compacted = c.Partition.Compacted || gapped == len(c.replicas)
	for _, r := range c.replicas {
		// The epoch cache shows a deletion before the checkpoint does, but a rebuilt cache also starts late.
		r.base = max(r.base, deleted, min(r.epochStart, c.start))
		var faulty []span
		for _, s := range r.segments {
			faulty = append(faulty, s.faulty)
		}
		_, has := union(faulty).split(span{r.base, min(r.end, c.cleaned)})
		for _, run := range r.runs {
			has = append(has, run.span)
		}
		r.has = union(has)
	}
	for _, id := range c.Replicas {
		c.complete = c.complete && slices.Contains(c.Examined, id)
	}
}

// checkPresence requires segments of each broker that can be elected, and of each
// directory whose checkpoint shows that its replica had committed records.
func (c *checker) checkPresence(d *Disks) {
	k := key{c.Topic, c.Index}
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
	r := &replica{folder: f, span: span{f.segments[0].base, last.end},
		highWatermark: highWatermark, cleaned: inLog(cleanerFile), logStart: inLog(logStartFile)}
	c.Partition.Compacted = c.Partition.Compacted || f.offsets[cleanerFile][k] > 0
	for i, s := range f.segments {
		if i+1 < len(f.segments) {
			s.faulty.end = min(s.faulty.end, f.segments[i+1].base)
		}
		for _, run := range s.runs {
			if n := len(r.runs); n == 0 || run.base >= r.runs[n-1].end {
				r.runs = append(r.runs, run)
			}
		}
		c.complete = c.complete && !s.unknown && !f.partial
	}
	if f.broker < 0 {
		c.report(Unknown, r, f.path, span{}, nil, "has a data directory without a readable "+nodeIDFile)
	} else if c.Examined = append(c.Examined, f.broker); !checkpointed && r.end > 0 && c.assigned(f.broker) {
		c.report(Unknown, r, f.name, span{}, nil, "has no "+highWatermarkFile+" that lists this partition")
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
	return r.broker >= 0 && r.broker == c.Leader && r.current && !r.stopped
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
// It also reports whether any offset of s is on no replica.
func (c *checker) holders(r *replica, s span) (ids []int32, nowhere bool) {
	var held []span
	for _, o := range c.replicas {
		inside, _ := o.has.split(s)
		if held = append(held, inside...); inside != nil && o.broker >= 0 && o.broker != r.broker {
			ids = append(ids, o.broker)
		}
	}
	_, outside := union(held).split(s)
	return slices.Compact(ids), outside != nil
}

// lacks reports offsets that r cannot serve and that fetching does not repair.
func (c *checker) lacks(r *replica, file string, s span, text string) {
	severity, committed := AtRisk, s.within(span{0, c.committed})
	if _, nowhere := c.holders(r, committed); !committed.empty() && (c.leads(r) || nowhere && c.complete) {
		severity, s = Lost, committed
	}
	holders, _ := c.holders(r, s)
	c.report(severity, r, file, s, holders, text)
}

// checkStart looks for oldest segments that Kafka did not delete. Retention
// moves the start of the epoch cache, and removing a file does not.
func (c *checker) checkStart(r *replica) {
	s := span{max(r.epochStart, r.logStart), r.segments[0].base}
	if c.Tiered {
		c.Remote = c.Remote || !s.empty()
	} else if holders, _ := c.holders(r, s); !s.empty() && (r.epochStart >= 0 || holders != nil) {
		c.report(Unknown, r, r.path, s, holders, fmt.Sprintf("has no segment for %v, and its checkpoints show no deletion of them", s))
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
		case s.fault == "" || last && c.unfinished(r) || !last && next <= r.base:
		case s.unknown:
			c.report(Unknown, r, s.file, span{}, nil, "has a segment that was not examined: "+s.fault)
		case faulty.empty():
			c.report(AtRisk, r, s.file, span{}, nil, "has a damaged segment: "+s.fault)
		default:
			c.lacks(r, s.file, faulty, fmt.Sprintf("cannot serve %v: %s", faulty, s.fault))
		}
		if next < s.end {
			severity := AtRisk
			// The cleaner may have merged the segments during the copy. Only a copy can have two with one base offset.
			if c.Partition.Compacted || next == s.base {
				severity = Unknown
			}
			c.report(severity, r, s.file, span{next, s.end}, nil, fmt.Sprintf("has two segments for %v", span{next, s.end}))
		}
		if epoch := r.epochAt(s.end); len(s.runs) > 0 && next >= s.end && 0 <= epoch && epoch < s.runs[len(s.runs)-1].epoch {
			c.report(AtRisk, r, s.file, span{}, nil, fmt.Sprintf("has a segment that ends with a higher leader epoch than the next one, which begins with epoch %d", epoch))
		}
		if s.gaps > maxGaps && s.lastGap > max(c.cleaned, r.base) {
			c.report(Unknown, r, s.file, span{}, nil, fmt.Sprintf("has a segment with %d gaps, which no cleaner checkpoint covers", s.gaps))
		}
		_, gaps := r.has.split(span{max(s.base, r.base), next})
		for _, gap := range gaps {
			if gap.within(s.faulty).empty() {
				c.checkGap(r, s, gap)
			}
		}
		c.checkCleaned(r, s, span{max(s.end, r.base), min(next, c.cleaned)})
	}
}

func (c *checker) checkGap(r *replica, s *segment, gap span) {
	holders, _ := c.holders(r, gap)
	if c.Partition.Compacted && (gap.base < c.active || holders == nil) {
		// The cleaner writes its checkpoint after it has replaced the segments.
		c.report(Unknown, r, s.file, gap, holders, fmt.Sprintf("lacks %v, and no cleaner checkpoint shows that compaction removed them", gap))
	} else if gap.end == r.epochStart {
		c.report(Unknown, r, s.file, gap, holders, fmt.Sprintf("lacks %v, unless retention deleted them during the copy", gap))
	} else {
		c.lacks(r, s.file, gap, fmt.Sprintf("lacks %v, although its log continues after them", gap))
	}
}

// checkCleaned examines a gap after a compacted segment. A record that compaction
// cannot have replaced is an expired tombstone, or r has lost a segment.
func (c *checker) checkCleaned(r *replica, s *segment, gap span) {
	if gap.empty() || s.fault != "" {
		return
	}
	for _, o := range c.replicas {
		// The keys below o.cleaned are distinct, so each later offset replaces at most one record.
		both := span{max(r.base, o.base), min(r.end, o.cleaned)}
		if inGap := o.leastRecords(gap.within(both), run.all); inGap > 0 && max(inGap, o.leastRecords(both, run.all)-r.mostRecords(both)) > c.cleaned-o.cleaned {
			c.report(Unknown, r, s.file, gap, []int32{o.broker}, fmt.Sprintf("has no record at %v, although compaction kept some on another replica", gap))
			return
		}
	}
	if gap.base < r.cleaned && r.cleaned <= gap.end {
		c.report(Unknown, r, s.file, gap, nil, fmt.Sprintf("has no record at %v, although compaction keeps the last batch that it cleans", gap))
	}
}

// checkCount looks for lost records inside compacted segments, because the cleaner merges the
// segments around a missing one. Expired tombstones often leave gaps there, so they do not count.
func (c *checker) checkCount(r *replica) {
	var batches []span
	for _, x := range r.runs {
		batches = append(batches, x.span)
	}
	cleaned := span{r.base, min(r.end, c.cleaned)}
	_, gaps := union(batches).split(cleaned)
	for _, s := range append(gaps, cleaned) {
		for _, o := range c.replicas {
			if s := s.within(span{o.base, o.cleaned}); o.leastRecords(s, run.lasting)-r.mostRecords(s) > c.cleaned-o.cleaned {
				c.report(Unknown, r, r.path, s, []int32{o.broker}, fmt.Sprintf("has fewer records at %v than compaction kept on another replica", s))
				return
			}
		}
	}
}

// leastRecords returns a lower bound on the number of records that r has in s.
func (r *replica) leastRecords(s span, count func(run) int64) (n int64) {
	for _, x := range r.runsFrom(s.base) {
		both := x.within(s)
		if both.empty() {
			break
		}
		n += max(0, count(x)-(both.base-x.base)-(x.end-both.end))
	}
	return n
}

// mostRecords returns an upper bound on the number of records that r has in s.
func (r *replica) mostRecords(s span) (n int64) {
	for _, x := range r.runsFrom(s.base) {
		if x.base >= s.end {
			break
		}
		n += x.records
	}
	return n
}

// checkEnd requires every committed offset of a replica that can be elected. Any
// other replica needs the offsets below its own high watermark, unless it crashed.
// A running broker also lacks the offsets that were committed after it was copied.
// Its files are not copied at one moment, so a later date does not rule that out.
func (c *checker) checkEnd(r *replica) {
	last, eligible := r.segments[len(r.segments)-1], c.eligible(r.broker)
	if !eligible && !r.stopped && slices.ContainsFunc(c.replicas, r.copiedBefore) || last.fault != "" && !c.unfinished(r) && last.faulty.base == last.end {
		return
	}
	torn := last.torn > padded
	offline := eligible && (c.Leader < 0 || r.broker != c.Leader && !slices.Contains(c.ISR, r.broker))
	var certain, possible int64
	for _, o := range c.replicas {
		ended := c.Ended[o.epochAt(r.end)] // when the first missing record's epoch ended
		// A stopped broker can have restarted after a copy that has no date.
		down := offline || r.stopped && (r.copied > 0 || o == r)
		switch {
		case o.highWatermark <= r.end || !eligible && o != r:
		case r.current && (down || eligible && ended > 0 && ended <= r.copied):
			certain = max(certain, o.highWatermark)
		case r.current && r.copiedBefore(o) && r.copied >= c.Since[c.Leader] && !torn:
			c.Uneven = true
		default:
			possible = max(possible, o.highWatermark)
		}
	}
	severity, s, text := AtRisk, span{r.end, certain}, "can be elected, but its log ends before the committed %v"
	if s.empty() {
		severity, s.end, text = Unknown, possible, "lacks the committed %v, unless they arrived after its segments were copied"
	} else if !eligible {
		text = "stopped cleanly, but its log ends before the committed %v"
	}
	if text = fmt.Sprintf(text, s); torn {
		text += "; " + last.fault
	}
	if holders, _ := c.holders(r, s); !s.empty() {
		c.report(severity, r, last.file, s, holders, text)
	}
}

// checkHighWatermark looks for committed offsets beyond the end of every log.
func (c *checker) checkHighWatermark() {
	s, severity := span{0, c.committed}, Lost
	var witness *replica
	for _, r := range c.replicas {
		if s.base = max(s.base, r.end); r.highWatermark == c.committed {
			witness = r
		}
		if !c.complete || !r.stopped || !r.current {
			severity = Unknown
		}
	}
	if !s.empty() {
		c.report(severity, witness, witness.path, s, nil, fmt.Sprintf("has high watermark %d, but no replica in the input has %v", c.committed, s))
	}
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
			switch {
			case c.Partition.Compacted && s.base < c.active && r.epochAt(s.base) == o.epochAt(s.base):
				severity = Unknown // The cleaner may be rewriting the batches.
			case !committed.empty() && c.leads(r) && n < len(different):
				severity, s = Lost, committed
			case s.base < common: // No truncation repairs the difference.
			case committed.empty() || s.base >= r.highWatermark && !c.eligible(r.broker):
				continue
			case s.base >= r.highWatermark && (!r.current || !r.stopped && r.copiedBefore(o)):
				severity = Unknown // r may have truncated the records after the copy.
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
	i, _ := slices.BinarySearchFunc(r.runs, offset+1, func(x run, end int64) int { return cmp.Compare(x.end, end) })
	return r.runs[i:]
}

// epochAt returns the leader epoch of the first run that ends after offset, or -1.
func (r *replica) epochAt(offset int64) int32 {
	if runs := r.runsFrom(offset); len(runs) > 0 {
		return runs[0].epoch
	}
	return -1
}

func (r *replica) copiedBefore(o *replica) bool { return r.copied > 0 && r.copied < o.copied-copySkew }
