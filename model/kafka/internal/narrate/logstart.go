package narrate

import (
	"fmt"
	"slices"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

func (p *Narrator) LogStartAdvance(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	was, is := &before.Brokers[b], &after.Brokers[b]
	s := model.Story{Title: fmt.Sprintf("%s advances its log start offset to %d", name(b), is.Start)}
	if after.Used.Deletes != before.Used.Deletes {
		s.Words = fmt.Sprintf("A client asks %s, which acts as leader, to delete the records below offset %d. The high watermark is %d.",
			name(b), is.Start, was.HW)
		s.Arrows = []model.Arrow{send(clientsLane, name(b), fmt.Sprintf("DeleteRecords below %d", is.Start))}
		return s
	}
	s.Words = fmt.Sprintf("Retention on %s deletes the records below offset %d. The broker's high watermark is %d.", name(b), is.Start, was.HW)
	return s
}

func (p *Narrator) LeaderEndOffset(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	b := &before.Brokers[f]
	l := b.Leader.Index()
	end := before.Brokers[l].Log.End
	s := model.Story{Title: withTruncation(fmt.Sprintf("%s requests %s's log end offset and receives %d", name(f), name(l), end), before, after, f),
		Words:  fmt.Sprintf("%s's fetch offset %d is out of range. It sends ListOffsets to %s and receives log end offset %d.", name(f), b.Log.End, name(l), end),
		Arrows: []model.Arrow{send(name(f), name(l), "ListOffsets latest"), send(name(l), name(f), fmt.Sprintf("ListOffsets response (offset %d)", end))}}
	switch {
	case after.Brokers[f].Down():
		s.Words += " The follower is not allowed to truncate, so it halts."
	case after.Brokers[f].Response.Kind == protocol.ListOffsetsPending:
		s.Words += " The follower's log is not longer, so it will request the leader's log start offset next."
	default:
		s.Words += truncationSentence(before, after, f) + hwSentence(before, after, f)
	}
	return s
}

func (p *Narrator) LeaderStartOffset(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	was, is := &before.Brokers[f], &after.Brokers[f]
	l := was.Leader.Index()
	start := before.Brokers[l].Start
	s := model.Story{Title: fmt.Sprintf("%s requests %s's log start offset and receives %d", name(f), name(l), start),
		Words:  fmt.Sprintf("%s sends ListOffsets to %s and receives log start offset %d.", name(f), name(l), start),
		Arrows: []model.Arrow{send(name(f), name(l), "ListOffsets earliest"), send(name(l), name(f), fmt.Sprintf("ListOffsets response (offset %d)", start))}}
	if was.Log.End == is.Log.End && was.Start == is.Start {
		s.Words += fmt.Sprintf(" The follower keeps its log and resumes fetching at offset %d.", is.Log.End)
		return s
	}
	s.Title += "; " + name(f) + " deletes its own log"
	s.Words += fmt.Sprintf(" The follower deletes its whole log (start offset %d, end offset %d) and restarts at offset %d.", was.Start, was.Log.End, start)
	s.Words += hwSentence(before, after, f)
	return s
}

func (p *Narrator) EarliestLocalOffset(args model.Args, before, after *protocol.State) model.Story {
	f := int(args[0])
	was, is := &before.Brokers[f], &after.Brokers[f]
	l := was.Leader.Index()
	local := before.Brokers[l].LocalStart()
	s := model.Story{Title: fmt.Sprintf("%s requests %s's local log start offset and receives %d", name(f), name(l), local),
		Words:  fmt.Sprintf("%s sends ListOffsets to %s and receives local log start offset %d.", name(f), name(l), local),
		Arrows: []model.Arrow{send(name(f), name(l), "ListOffsets earliest local"), send(name(l), name(f), fmt.Sprintf("ListOffsets response (offset %d)", local))}}
	if is.Log == was.Log {
		s.Words += " Remote storage has no segment before that offset, so the follower will retry."
		return s
	}
	s.Title += "; " + name(f) + " restarts its log there"
	s.Words += fmt.Sprintf(" The follower deletes its log (LEO %d) and rebuilds its epoch cache from the preceding remote segment.", was.Log.End)
	s.Words += hwSentence(before, after, f)
	return s
}

func (p *Narrator) SegmentCopy(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	s := model.Story{Title: fmt.Sprintf("%s copies a segment to remote storage", name(l))}
	for i := range after.Tier.Segments {
		if before.Tier.Segments[i] != after.Tier.Segments[i] {
			segment := after.Tier.Segments[i][:]
			s.Words = fmt.Sprintf("%s believes that remote storage has its log up to offset %d. %[1]s copies the next segment, which starts at offset %[3]d and holds %[4]s.",
				name(l), p.UploadedEnd(before, l), slices.IndexFunc(segment, func(r protocol.Record) bool { return r != 0 }), RecordsWithEpochs(segment))
		}
	}
	return s
}

func (p *Narrator) LocalRetention(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	return model.Story{Title: fmt.Sprintf("%s deletes local records below offset %d", name(b), after.Brokers[b].LocalStart()),
		Words: fmt.Sprintf("%s believes that remote storage has its log up to offset %d, and deletes its local records below offset %d.",
			name(b), p.UploadedEnd(before, b), after.Brokers[b].LocalStart())}
}

func (p *Narrator) RemoteRetention(args model.Args, _, after *protocol.State) model.Story {
	l := int(args[0])
	return model.Story{Title: fmt.Sprintf("%s advances its log start offset to %d", name(l), after.Brokers[l].Start),
		Words: fmt.Sprintf("Retention on %s deletes the remote records below offset %d, the new log start offset.", name(l), after.Brokers[l].Start)}
}
