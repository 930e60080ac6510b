package narrate

import (
	"cmp"
	"fmt"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// Restart also reports whether the broker returned before its session expired.
func (p *Narrator) Restart(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	s := ControllerEvent("%s restarts", "%s restarts and registers with the controller."+p.uncleanShutdown(before, b))(args, before, after)
	if !before.Controller.Fenced.Has(b) && after.Controller.Isr.Has(b) {
		s.Title += ", still in the ISR"
		s.Words += " Its session did not expire, so it is still in the ISR."
	}
	return s
}

// Registration describes the registration of a broker that has already started.
func (p *Narrator) Registration(args model.Args, before, after *protocol.State) model.Story {
	words := "The controller accepts the registration of %s." + p.uncleanShutdown(before, int(args[0]))
	return ControllerEvent("%s registers", words)(args, before, after)
}

// uncleanShutdown explains why broker b cannot be in the ELR once it has registered.
func (p *Narrator) uncleanShutdown(before *protocol.State, b int) string {
	c := &before.Controller
	switch {
	case !p.Elr || !p.ReregRemovesIsr || !(c.Isr | c.Elr).Has(b):
		return ""
	case !before.Brokers[b].Clean:
		return fmt.Sprintf(" %s has no clean-shutdown file and may have lost records, so the controller excludes it from the ELR.", name(b))
	case !p.CleanShutdownDetection:
		return fmt.Sprintf(" This version treats every restart as unclean, so the controller excludes %s from the ELR.", name(b))
	}
	return ""
}

func (p *Narrator) PowerFailure(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	was, is := before.Brokers[b].Log.End, after.Brokers[b].Log.End
	if p.TornWrites {
		return model.Story{Title: name(b) + " loses power", Words: fmt.Sprintf("%s loses power.", name(b)) + corruptionSentence(before, after, b)}
	}
	lost := fmt.Sprintf("%d of its %d records are lost, so its log now ends", was-is, was)
	switch {
	case was == is:
		lost = "No records are lost, so its log still ends"
	case was == 1:
		lost = "Its only record is lost, so its log now ends"
	case was-is == 1:
		lost = fmt.Sprintf("The last of its %d records is lost, so its log now ends", was)
	}
	words := fmt.Sprintf("%s loses power. %s at offset %d.", name(b), lost, is)
	title := name(b) + " loses power"
	if is < was {
		title += " and its unflushed " + cmp.Or(recordNames(before.Brokers[b].Log.Records[is:was]), "records")
	}
	return model.Story{Title: title, Words: words}
}

// corruptionSentence names the records that a power failure corrupted.
func corruptionSentence(before, after *protocol.State, b int) string {
	was, is := &before.Brokers[b].Log, &after.Brokers[b].Log
	var spoilt []protocol.Record
	for o := range is.End {
		if was.Records[o] != is.Records[o] {
			spoilt = append(spoilt, was.Records[o])
		}
	}
	if len(spoilt) == 0 {
		return " No records are corrupted."
	}
	return fmt.Sprintf(" The power failure corrupts the unflushed %s.", RecordsWithEpochs(spoilt))
}

func (p *Narrator) PowerFailureDuringLoad(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	words := fmt.Sprintf("%s starts and loses power while loading its logs.", name(b))
	switch was, is := &before.Brokers[b], &after.Brokers[b]; {
	case is.Clean:
		words += " Its clean-shutdown file still exists."
	case was.Clean:
		words += " Its clean-shutdown file was already deleted."
	}
	if p.TornWrites {
		words += corruptionSentence(before, after, b)
	}
	return model.Story{Title: name(b) + " loses power during log loading", Words: words + truncationSentence(before, after, b)}
}

func (p *Narrator) LogLoadingFailure(args model.Args, _, after *protocol.State) model.Story {
	b := int(args[0])
	words := fmt.Sprintf("%s starts, hits an I/O error before recovering the log, and stops; ", name(b))
	if after.Brokers[b].Clean {
		words += "it leaves a clean-shutdown file."
	} else {
		words += "it leaves no clean-shutdown file."
	}
	return model.Story{Title: name(b) + " fails to load its logs", Words: words}
}

func (p *Narrator) FailedAppend(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	v, at := after.Brokers[l].HalfRecord.Value(), before.Brokers[l].Log.End
	words := fmt.Sprintf("%s writes record %s to the segment file at offset %d but fails before advancing its log end offset. The "+
		"producer gets an error.",
		name(l), v, at)
	if after.Brokers[l].Down() {
		words += " The broker stops immediately."
	} else {
		words += " The log stays open for further appends."
	}
	return model.Story{Title: fmt.Sprintf("%s fails to append record %s", name(l), v), Words: words,
		Arrows: []model.Arrow{send(clientsLane, name(l), "Produce "+v.String()), send(name(l), clientsLane, "error")}}
}

func (p *Narrator) LogDirFailure(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	words := fmt.Sprintf("The log directory that holds %s's replica fails.", name(b))
	switch is := &after.Brokers[b]; {
	case is.Down():
		words += " The broker stops."
	case p.ReplicaRecreatedInOtherDir:
		words += " The broker recreates the replica with an empty log in another directory."
	default:
		words += " The broker keeps running without the replica."
	}
	return model.Story{Title: fmt.Sprintf("%s's log directory fails", name(b)), Words: words + truncationSentence(before, after, b)}
}

func DiskReplacement(args model.Args, before, _ *protocol.State) model.Story {
	b, was := name(int(args[0])), &before.Brokers[args[0]]
	words := fmt.Sprintf("An operator replaces %s's disk with an empty one.", b)
	if !was.Down() {
		words = fmt.Sprintf("%s's disk fails, and the broker stops. %s", b, words)
	}
	return model.Story{Title: b + "'s disk is replaced", Words: words + lostLogSentence(b, was)}
}

func LostLogDir(args model.Args, before, _ *protocol.State) model.Story {
	b := name(int(args[0]))
	words := fmt.Sprintf("An operator removes the log directory with %s's replica from log.dirs, as after a disk failure. "+
		"Another log directory still has a clean-shutdown file.", b)
	return model.Story{Title: b + " loses a log directory", Words: words + lostLogSentence(b, &before.Brokers[args[0]])}
}

// lostLogSentence names the records of a broker that loses its whole log.
func lostLogSentence(broker string, was *protocol.Broker) string {
	if lost := recordNames(was.Log.Records[:was.Log.End]); lost != "" {
		return fmt.Sprintf(" %s loses %s.", broker, lost)
	}
	return ""
}
