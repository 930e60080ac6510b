package dataloss

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/forensics/datadir"
	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
)

const (
	causeDamage  = "The replicas' files are damaged, incomplete or different."
	collectDisks = "Copy all data directories of the broker again, and then its logs. If the finding remains, inspect the files."
)

// ignores reports whether the check does not need a file. It admits the first files of
// unselected partitions, because only the content identifies a renamed metadata log.
func (in *input) ignores(name string) bool {
	const maxAdmitted = 10_000
	topic, index, isSegment := datadir.IsSegment(name)
	if key := (partitionKey{topic, index}); topic != "" && !in.options.selects(key) && (isSegment || datadir.IsReplicaFile(name)) {
		in.unselected++
		return in.unselected > maxAdmitted && in.partition(key) != nil
	}
	return datadir.IsIndex(name)
}

// segment reads f if it is a segment of a selected partition.
func (in *input) segment(f *logbundle.File, r io.Reader) (handled bool, err error) {
	topic, index, ok := datadir.IsSegment(f.Name)
	if !ok || topic == "" {
		return false, nil
	}
	if buffered, ok := r.(*bufio.Reader); ok { // Users copy the metadata log to folders such as controller-1.
		if head, _ := buffered.Peek(512); kafkalog.IsCertainlyMetadataLog(head) {
			return false, nil
		}
	}
	if key := (partitionKey{topic, index}); in.partition(key) != nil && in.options.selects(key) {
		in.used[f], err = true, in.disks.AddSegment(f.Name, r)
	} else {
		in.disks.Skipped = true
	}
	return true, err
}

// markPartialDisks finds the folders that may have more segments than were read. Those
// have another file that is unreadable, or belong to an archive that has one.
func (in *input) markPartialDisks(files []*logbundle.File) {
	broken := map[string]bool{}
	for _, f := range files {
		if f.Kind == logbundle.Skipped && f.Err != nil {
			broken[f.Path] = true
		}
	}
	for _, f := range files {
		if topic, _, ok := datadir.IsSegment(f.Name); topic != "" && broken[f.Path] && ok == f.Archived {
			in.disks.MarkPartial(f.Name)
		}
	}
}

// endDiskFile passes an empty segment or a small file of a data directory to in.disks.
func (in *input) endDiskFile(f *logbundle.File) {
	var err error
	switch {
	case datadir.Describes(f.Name) && (f.Kind == logbundle.Binary || f.Damaged > 0):
		in.disks.AddText(f.Name, nil, errors.New("it is not text"))
	case datadir.Describes(f.Name):
		in.disks.AddText(f.Name, in.text.checkpoint, f.Err)
	case f.Kind == logbundle.Empty:
		_, err = in.segment(f, strings.NewReader(""))
	case f.Err != nil && !in.used[f]: // An unreadable segment is not a missing one.
		_, err = in.segment(f, failingReader{f.Err})
	}
	f.Err = cmp.Or(f.Err, err)
}

type failingReader struct{ err error }

func (r failingReader) Read([]byte) (int, error) { return 0, r.err }

// finalState returns the last state of a partition. It prefers the metadata log to the
// text logs if it was copied with the disks, or if the text logs show no later state.
func (r *Report) finalState(p *Partition, history []*Event) datadir.Partition {
	s := datadir.Partition{Topic: p.Topic, Index: p.Index, Leader: unknown, Replicas: p.Replicas,
		Starts: map[int32]int64{}, Truncations: map[int32][]int64{}, Compacted: strings.Contains(r.topicValue(p.Topic, policySetting), "compact"),
		Tiered: r.topicValue(p.Topic, "remote.storage.enable") == "true", Preallocated: r.topicValue(p.Topic, "preallocate") == "true"}
	versions := map[bool]int32{} // the highest partition epochs, by Event.Metadata
	for _, e := range history {
		switch e.Kind {
		case kafkalog.LogStartMoved, kafkalog.LocalStartMoved:
			s.Starts[e.Node] = max(s.Starts[e.Node], e.StartOffset)
		case kafkalog.Truncated, kafkalog.LogReset:
			s.Starts[e.Node], s.Truncations[e.Node] = min(s.Starts[e.Node], e.Offset), append(s.Truncations[e.Node], e.Offset)
		}
		s.NextEpoch, versions[e.Metadata] = max(s.NextEpoch, e.LeaderEpoch+1), max(versions[e.Metadata], e.PartitionEpoch)
	}
	latest := versions[true] >= versions[false]
	metadata := slices.ContainsFunc(history, func(e *Event) bool { return e.Metadata && e.ISR != nil && (latest || r.in.disks.Contains(e.File)) })
	history = slices.DeleteFunc(slices.Clone(history), func(e *Event) bool { return e.Metadata != metadata || e.mayBeReplayed() })
	slices.SortStableFunc(history, byTime)
	for _, e := range history {
		s.TopicID = cmp.Or(e.TopicID, s.TopicID)
		if e.Kind == kafkalog.BecomeLeader {
			s.Leader = e.Node
		} else if e.Leader != unknown {
			s.Leader = e.Leader
		}
		if e.ISR != nil {
			s.ISR = e.ISR
		}
		if e.ELR != nil {
			s.ELR = e.ELR
		}
		if metadata && e.Replicas != nil {
			s.Replicas = e.Replicas
		}
	}
	return s
}

// checkDisks adds the findings of the data directories to p.
func (r *Report) checkDisks(p *Partition, histories [][]*Event) {
	if r.in.disks.Empty() {
		return
	}
	var latest []*Event
	for i, history := range histories {
		if i == 0 || r.in.succeeds(history) {
			latest = history
		}
	}
	state := r.finalState(p, latest)
	state.Deleted = r.in.deletedTopics[state.TopicID] != nil
	p.LogVerdict, p.Disks = p.verdict(), r.in.disks.Check(state)
	logGaps := p.Gaps
	p.Gaps = nil // The findings precede the missing logs, which would hide them.
	for _, f := range p.Disks.Findings {
		f.Holders = slices.DeleteFunc(f.Holders, func(id int32) bool { return id < 0 })
		text := brokerName(f.Broker) + " " + f.Text + "."
		if len(f.Holders) > 0 {
			text += fmt.Sprintf(" Records at those offsets remain on %s.", brokerList(f.Holders))
		}
		if f.Severity == datadir.Unknown {
			if f.File != "" {
				text = f.File + ": " + text
			}
			p.Unsettled = true
			p.addGap(Gap{text, collectDisks})
			continue
		}
		p.addDamage(f, Evidence{File: f.File, Text: text})
	}
	p.Gaps = append(p.Gaps, logGaps...)
}

// addDamage adds a Lost or AtRisk finding to the loss that it overlaps, if any.
func (p *Partition) addDamage(f datadir.Finding, e Evidence) {
	i := slices.IndexFunc(p.Findings, func(o Finding) bool { return o.Class == Committed && o.First <= f.Last && f.First <= o.Last })
	switch {
	case i >= 0:
		loss := &p.Findings[i]
		loss.AtLeast = loss.AtLeast || f.Severity == datadir.Lost && (f.First < loss.First || f.Last > loss.Last)
		loss.Evidence = append(loss.Evidence, e)
		if f.Severity == datadir.Lost {
			loss.Holders = slices.Compact(slices.Sorted(slices.Values(slices.Concat(loss.Holders, f.Holders))))
		}
	case f.Severity == datadir.Lost:
		p.Findings = append(p.Findings, Finding{Class: Committed, First: f.First, Last: f.Last, Cause: causeDamage, Holders: f.Holders, Evidence: []Evidence{e}})
	default:
		if p.Risk == nil {
			p.Risk = &Risk{First: f.First, Last: f.Last, Holders: f.Holders, Lacking: []int32{f.Broker},
				Summary: "A replica is damaged or differs from the others, and an election can make it the leader."}
			p.Cause = cmp.Or(p.Cause, causeDamage)
		}
		p.Risk.AtLeast = p.Risk.AtLeast || f.First < p.Risk.First || f.Last > p.Risk.Last
		p.Risk.Evidence = append(p.Risk.Evidence, e)
	}
	if i < 0 && len(f.Holders) > 0 {
		p.preserve(f.Holders)
		p.addAction(actionPreserve(f.Holders))
	}
	if i < 0 && (len(f.Holders) > 0 || f.First > f.Last && len(p.Replicas) > 1) {
		p.addAction("Make an intact replica the leader, and then rebuild the damaged replica from it. Fetching does not repair the middle of a log.")
	}
}

// describeDisks states which segments were examined, and what they cannot show.
func (r *Report) describeDisks() {
	const assumption = "mc assumes that a broker is running and in sync, that its disk and the cluster's metadata are intact, and that a topic is not compacted, until a log line shows otherwise."
	if r.in.disks.Segments == 0 {
		r.Caveats = append(r.Caveats, "No segment was examined; to check the replicas, add their data directories. "+assumption)
		return
	}
	var absent []int32
	for _, p := range r.Partitions {
		for _, id := range p.Replicas {
			if !slices.Contains(p.Disks.Examined, id) && !slices.Contains(absent, id) {
				absent = append(absent, id)
			}
		}
	}
	r.Caveats = append(r.Caveats, assumption, fmt.Sprintf("mc examined %s. Replicas that agree do not prove that nothing was lost, because all of them may have truncated the same records.", english.Count(r.in.disks.Segments, "segment")))
	if slices.Sort(absent); absent != nil {
		r.Caveats = append(r.Caveats, fmt.Sprintf("Some replicas were not examined, because the input lacks their segments on %s.", brokerList(absent)))
	}
	if p := slices.MaxFunc(r.Partitions, func(a, b *Partition) int { return cmp.Compare(a.Disks.Tail, b.Disks.Tail) }); p.Disks.Tail > 0 {
		r.Caveats = append(r.Caveats, fmt.Sprintf("The longest tail that was not compared is offsets %d to %d of %s.", p.Disks.End-p.Disks.Tail, p.Disks.End-1, p.Name()))
	}
	note := func(applies func(*Partition) bool, text string) {
		if n := len(r.Partitions) - len(slices.DeleteFunc(slices.Clone(r.Partitions), applies)); n > 0 {
			r.Caveats = append(r.Caveats, "In "+english.Count(n, "partition")+", "+text)
		}
	}
	note(func(p *Partition) bool { return p.Disks.Uneven }, "some records next to the start or end of a copy were compared only by leader epoch.")
	note(func(p *Partition) bool { return p.Disks.Compacted }, "compaction has removed records. mc does not read keys, so it can mistake a lost record for a compacted one.")
	note(func(p *Partition) bool { return p.Disks.Remote }, "mc assumes that tiered storage has the oldest records.")
}
