package kafka

import (
	"fmt"
	"strings"

	"mc/model"
)

// decision tells a step of the controller about one broker.
func decision(title, words string) tell {
	return func(args model.Args, before, after *State) story {
		b := name(int(args[0]))
		return story{Title: fmt.Sprintf(title, b), Words: fmt.Sprintf(words, b) + leaderWords(before, after)}
	}
}

// tellRestart tells a restart, and whether the controller had noticed that
// the broker was gone.
func (p *Protocol) tellRestart(args model.Args, before, after *State) story {
	b := int(args[0])
	s := decision("%s restarts", "%s restarts and registers with the controller.")(args, before, after)
	if !before.Controller.Fenced.Has(b) && after.Controller.Isr.Has(b) {
		s.Title += ", still in the ISR"
		s.Words += " Its session did not expire, so it is still in the ISR."
	}
	return s
}

// event tells something that happens to one broker.
func event(title, words string) tell {
	return func(args model.Args, before, after *State) story {
		b := int(args[0])
		return story{Title: fmt.Sprintf(title, name(b)), Words: fmt.Sprintf(words, name(b)) + cutWords(before, after, b) + hwWords(before, after, b)}
	}
}

func (p *Protocol) tellSendExpand(args model.Args, _, after *State) story {
	l, isr := name(int(args[0])), p.Request(after, int(args[0])).Isr
	return story{Title: l + " sends AlterPartition to expand the ISR", Words: fmt.Sprintf("%s sends AlterPartition with ISR %s to the controller.", l, isr),
		Arrows: []arrow{send(l, controllerLane, "AlterPartition "+isr.String())}}
}

func (p *Protocol) tellAlterPartition(args model.Args, before, after *State) story {
	l := int(args[0])
	a := p.Request(before, l)
	if !a.Version.Known() {
		return story{Title: "the controller receives a duplicate AlterPartition",
			Words: fmt.Sprintf("The controller receives an AlterPartition request from %s that it has already processed.", name(l)) + answerWords(p.Request(after, l).Answer)}
	}
	return story{Title: fmt.Sprintf("the controller %s ISR %s", answerVerb(p.Request(after, l).Answer), a.Isr),
		Words: fmt.Sprintf("The controller processes %s's AlterPartition request to change the ISR to %s. The request is valid only if the partition's metadata is still at %s.", name(l), a.Isr, builtOn(a)) + answerWords(p.Request(after, l).Answer) + leaderWords(before, after)}
}

// answerWords says how the controller responds to an AlterPartition request.
func answerWords(a Answer) string {
	return [...]string{"", " The controller accepts the request.", " The controller rejects the request with INELIGIBLE_REPLICA.",
		" The controller rejects the request as stale.", " The controller accepts the request and starts a new leader epoch."}[a]
}

func builtOn(a *Alter) string { return fmt.Sprintf("partition epoch %d", a.Version.Int()) }

func (p *Protocol) tellLateAlterPartition(_ model.Args, before, after *State) story {
	a := &before.Alter
	words := leaderWords(before, after)
	if words == "" {
		words = " The leader and the ISR do not change."
	}
	return story{Title: fmt.Sprintf("the controller processes a delayed request for ISR %s", a.Isr),
		Words: fmt.Sprintf("The controller processes an AlterPartition request that %s sent before it stopped. The request "+
			"asks for ISR %s, based on %s.", a.From,
			a.Isr, builtOn(a)) + words}
}

func (p *Protocol) tellAnswer(args model.Args, before, after *State) story {
	l := int(args[0])
	a, was := p.Request(before, l), before.Brokers[l]
	words := fmt.Sprintf("%s receives the AlterPartition response, %s.", name(l), [...]string{"which is empty",
		"in which the controller accepts the ISR change", "in which the controller rejects the ISR change with INELIGIBLE_REPLICA",
		"in which the controller rejects the request as stale", "in which the controller accepts the ISR change and starts a new leader epoch"}[a.Answer])
	if was.Request = after.Brokers[l].Request; after.Brokers[l] == was {
		words += " The broker's state does not change."
	}
	return story{Title: fmt.Sprintf("%s receives the AlterPartition response", name(l)), Words: words + isrWords(before, after, l) + hwWords(before, after, l),
		Arrows: []arrow{send(controllerLane, name(l), "AlterPartition response ("+a.Answer.String()+")")}}
}

func (p *Protocol) tellLoseAnswer(args model.Args, before, _ *State) story {
	l := int(args[0])
	if p.StageOf(before, l) == Requested {
		return story{Title: "an AlterPartition request is lost", Words: fmt.Sprintf("%s's AlterPartition request never reaches the controller.", name(l))}
	}
	return story{Title: "an AlterPartition response is lost", Words: fmt.Sprintf("The controller's AlterPartition response never reaches %s.", name(l))}
}

func (p *Protocol) tellResend(args model.Args, _, after *State) story {
	l, a := name(int(args[0])), p.Request(after, int(args[0]))
	if !a.Version.Known() {
		return story{Title: fmt.Sprintf("%s resends AlterPartition", l), Words: fmt.Sprintf("%s resends an AlterPartition request that "+
			"the controller has already processed.", l),
			Arrows: []arrow{send(l, controllerLane, "AlterPartition")}}
	}
	return story{Title: fmt.Sprintf("%s resends AlterPartition", l), Words: fmt.Sprintf("%s resends its AlterPartition request for ISR %s.", l, a.Isr),
		Arrows: []arrow{send(l, controllerLane, "AlterPartition "+a.Isr.String())}}
}

func (p *Protocol) tellError(args model.Args, before, after *State) story {
	l := int(args[0])
	words := fmt.Sprintf("The controller returns a retriable error to %s. The leader cannot retry, because it still marks the"+
		" first request as in flight.", name(l))
	switch was, is := before.Brokers[l].Change, after.Brokers[l].Change; {
	case was.Kind == NoChange:
	case is == was:
		words += fmt.Sprintf(" %s keeps waiting for its ISR change (%s) and sends nothing.", name(l), is)
	default:
		words += fmt.Sprintf(" %s abandons its ISR change (%s).", name(l), was)
	}
	return story{Title: fmt.Sprintf("%s's AlterPartition fails with a retriable error", name(l)), Words: words,
		Arrows: []arrow{send(controllerLane, name(l), "retriable error")}}
}

func (p *Protocol) tellDeposedWrites(_ model.Args, before, after *State) story {
	d := before.Controller.Decided
	words := fmt.Sprintf("The deposed controller wakes up and writes that %s leads epoch %d with ISR %s. ", d.Leader, d.Epoch, d.Isr)
	if !p.DeposedControllerWrites {
		return story{Title: "a deposed controller's write is rejected", Words: words + "ZooKeeper rejects the write because a newer " +
			"controller exists."}
	}
	return story{Title: "a deposed controller overwrites the leader and ISR", Words: words + fmt.Sprintf("The write replaces leader %s, epoch %d and ISR %s.",
		before.Controller.Leader, before.Controller.Epoch, before.Controller.Isr)}
}

func (p *Protocol) tellStaleController(args model.Args, _, _ *State) story {
	l := name(int(args[0]))
	return story{Title: "a deposed controller rejects AlterPartition",
		Words: fmt.Sprintf("A deposed controller tells %s that its leader epoch is fenced, and %s accepts that response.", l, l)}
}

func (p *Protocol) tellFenceTogether(args model.Args, before, after *State) story {
	a, b := name(int(args[0])), name(int(args[1]))
	return story{Title: fmt.Sprintf("the sessions of %s and %s expire", a, b),
		Words: fmt.Sprintf("The sessions of %s and %s expire together. The controller computes both removals from the same "+
			"ISR, so removing %s undoes the first removal.", a, b, b) +
			leaderWords(before, after)}
}

func tellElectUnclean(_ model.Args, before, after *State) story {
	return story{Title: "an operator requests an unclean election",
		Words:  "An operator requests an unclean election for the offline partition." + leaderWords(before, after),
		Arrows: []arrow{send(clientsLane, controllerLane, "ElectLeaders")}}
}

func (p *Protocol) tellReassign(rule string) tell {
	return func(args model.Args, before, after *State) story {
		to, verb := ReassignTarget(rule, args).String(), " begins"
		if c := &before.Controller; c.Adding|c.Removing != 0 {
			verb = " replaces the one in progress"
		}
		s := p.tellReplicas("A reassignment to "+to+verb)(args, before, after)
		s.Arrows = []arrow{send(clientsLane, controllerLane, "replicas := "+to)}
		return s
	}
}

// tellReplicas tells a change of the assignment.
func (p *Protocol) tellReplicas(what string) tell {
	return func(_ model.Args, before, after *State) story {
		was, is := &before.Controller, &after.Controller
		words := fmt.Sprintf("%s: the replicas are %s", what, p.Assignment(is))
		switch {
		case is.Adding|is.Removing != 0:
			words += fmt.Sprintf(" (adding %s, removing %s).", is.Adding, is.Removing)
		case was.Adding|was.Removing == 0:
			words += ", effective immediately."
		default:
			words += "."
		}
		if was.Isr != is.Isr {
			words += fmt.Sprintf(" The ISR becomes %s.", is.Isr)
		}
		return story{Title: fmt.Sprintf("%s%s", strings.ToLower(what[:1]), what[1:]), Words: words + leaderWords(before, after)}
	}
}

func (p *Protocol) tellStopReplica(args model.Args, before, after *State) story {
	b := int(args[0])
	was, is := &before.Brokers[b], &after.Brokers[b]
	asked := before.Brokers[b].StopReplica
	s := story{Title: fmt.Sprintf("%s stops its replica", name(b)),
		Words:  fmt.Sprintf("A StopReplica request from leader epoch %d reaches %s, which deletes its replica.", asked.Value(), name(b)),
		Arrows: []arrow{send(controllerLane, name(b), "StopReplica")}}
	switch {
	case is.Role != Idle:
		s.Title = fmt.Sprintf("%s ignores a StopReplica request", name(b))
		s.Words = fmt.Sprintf("A StopReplica request from leader epoch %d reaches %s. The broker is already in epoch %d and "+
			"ignores the request.",
			asked.Value(), name(b), is.Epoch)
	case was.Log.End > 0:
		s.Words += fmt.Sprintf(" The deleted log ended at offset %d.", was.Log.End)
	}
	return s
}

func (p *Protocol) tellChangeMinIsr(args model.Args, before, after *State) story {
	return story{Title: fmt.Sprintf("min.insync.replicas becomes %d", args[0]),
		Words: fmt.Sprintf("An operator sets min.insync.replicas to %d.", args[0]) + leaderWords(before, after)}
}

func (p *Protocol) tellCrash(args model.Args, before, after *State) story {
	b := int(args[0])
	was, is := before.Brokers[b].Log.End, after.Brokers[b].Log.End
	if p.TornWrites {
		return story{Title: name(b) + " loses power", Words: fmt.Sprintf("%s loses power.", name(b)) + tornWords(before, after, b)}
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
	return story{Title: name(b) + " loses power", Words: words}
}

// tornWords says what a power failure has spoilt in this step.
func tornWords(before, after *State, b int) string {
	was, is := &before.Brokers[b].Log, &after.Brokers[b].Log
	var spoilt []Record
	for o := range is.End {
		if was.Records[o] != is.Records[o] {
			spoilt = append(spoilt, was.Records[o])
		}
	}
	if len(spoilt) == 0 {
		return " No records are corrupted."
	}
	return fmt.Sprintf(" The power failure corrupts the unflushed %s.", recordsWithEpochs(spoilt))
}

func (p *Protocol) tellLoadingCrash(args model.Args, before, after *State) story {
	b := int(args[0])
	words := fmt.Sprintf("%s starts and loses power while loading its logs.", name(b))
	switch was, is := &before.Brokers[b], &after.Brokers[b]; {
	case is.Clean:
		words += " Its clean-shutdown file still exists."
	case was.Clean:
		words += " Its clean-shutdown file was already deleted."
	}
	if p.TornWrites {
		words += tornWords(before, after, b)
	}
	return story{Title: name(b) + " loses power during log loading", Words: words + cutWords(before, after, b)}
}

func (p *Protocol) tellLoadFails(args model.Args, _, after *State) story {
	b := int(args[0])
	words := fmt.Sprintf("%s starts, hits an I/O error before recovering the log, and stops; ", name(b))
	if after.Brokers[b].Clean {
		words += "it leaves a clean-shutdown file."
	} else {
		words += "it leaves no clean-shutdown file."
	}
	return story{Title: name(b) + " fails to load its logs", Words: words}
}

func (p *Protocol) tellHalfAppend(args model.Args, before, after *State) story {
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
	return story{Title: fmt.Sprintf("%s fails to append record %s", name(l), v), Words: words,
		Arrows: []arrow{send(clientsLane, name(l), "Produce "+v.String()), send(name(l), clientsLane, "error")}}
}

// whyElected says of a step in which the leader changes why the new one may lead and
// what it lacks, or why nobody can.
func (p *Protocol) whyElected(rule string, before, after *State) string {
	was, c := &before.Controller, &after.Controller
	switch {
	case c.Leader == was.Leader && c.Epoch == was.Epoch:
		return ""
	case c.Leader == Nobody:
		return p.whyNobody(c)
	case leadsOn(before, after):
		return ""
	}
	l, one := name(c.Leader.Index()), "the first replica"
	if p.AnyLeader {
		one = "a replica"
	}
	switch claim := p.claim(before, after); {
	case rule == "DeposedWrites":
		return fmt.Sprintf(" %s was in the ISR %s when the deposed controller chose it.", l, was.Decided.Isr) + lackWords(after)
	case rule == "Elect":
		return fmt.Sprintf(" %s can be elected because it is in the ISR %s and is neither fenced nor shutting down.", l, c.Isr) + lackWords(after)
	case claim == fromIsr && c.Isr.Len() == 1:
		return fmt.Sprintf(" The controller chose %s because it is the only replica left in the ISR.", l) + lackWords(after)
	case claim == fromIsr && (p.AnyLeader || p.preferred(c, p.Active(c)&c.Isr) == c.Leader):
		return fmt.Sprintf(" The controller chose %s because it is %s in the ISR %s that is neither fenced nor shutting down.", l, one, c.Isr) + lackWords(after)
	case claim == fromIsr:
		return fmt.Sprintf(" %s can be elected because it is in the ISR %s.", l, c.Isr) + lackWords(after)
	case claim == fromElr:
		return fmt.Sprintf(" The ISR was empty, so the controller chose from the ELR. %s was in the ELR %s and was neither fenced nor shutting down.",
			l, c.Elr|Of(c.Leader.Index())) + lackWords(after)
	case claim == lastKnown && p.Recovery == RecoverLastLeader:
		return fmt.Sprintf(" The controller chose %s because the ISR and ELR are empty and %[1]s is the last known leader.", l) + lackWords(after)
	case claim == lastKnown:
		return fmt.Sprintf(" The controller chose %s because the ISR and ELR are empty and %[1]s has the most complete log among the last known"+
			" ELR members.", l) +
			lackWords(after)
	}
	return fmt.Sprintf(" %s is in neither the ISR nor the ELR, so the election is unclean. The controller picks %s that is "+
		"neither fenced nor shutting down.", l, one) +
		lackWords(after)
}

// leadsOn reports that the leader is the same in another epoch, and has not come back in
// this step.
func leadsOn(before, after *State) bool {
	l := after.Controller.Leader
	return l != Nobody && l == before.Controller.Leader && before.Brokers[l.Index()] == after.Brokers[l.Index()]
}

// whyNobody says why a partition is left without a leader.
func (p *Protocol) whyNobody(c *Controller) string {
	var words string
	away := "fenced or shutting down"
	if c.Offline != 0 {
		away = "fenced, shutting down or offline"
	}
	switch {
	case c.Isr != 0:
		words = fmt.Sprintf("every replica in the ISR %s is %s", c.Isr, away)
	case c.Elr != 0:
		words = fmt.Sprintf("the ISR is empty, and every replica in the ELR %s is %s", c.Elr, away)
	case c.LastKnown != 0:
		words = fmt.Sprintf("the ISR and ELR are empty, and a member of the last known ELR %s is %s", c.LastKnown, away)
	default:
		words = "the ISR and ELR are empty"
	}
	switch {
	case p.UncleanSettingIgnored && p.uncleanBudget.some():
		return " No leader can be elected: " + words + ". The controller ignores unclean.leader.election.enable (KAFKA-12670)."
	case !p.UncleanAllowed():
		return " No leader can be elected: " + words + ". Unclean leader election is disabled."
	case p.Active(c) == 0:
		return " No leader can be elected: " + words + ". No other replica is available."
	}
	return " No leader can be elected: " + words + ". The trace has reached its limit on unclean elections."
}

// claim is on what ground somebody is elected.
type claim uint8

const (
	fromIsr claim = iota
	fromElr
	lastKnown
	unclean
)

// claim finds the ground on which the leader of after was elected: what the controller
// held of it before, but for what it has lost by registering in this step.
func (p *Protocol) claim(before, after *State) claim {
	was, c := &before.Controller, &after.Controller
	l := c.Leader.Index()
	isr, elr := was.Isr.Has(l), was.Elr.Has(l)
	if before.Brokers[l].Down() && !after.Brokers[l].Down() && p.ReregRemovesIsr && (p.Elr || was.Isr != Of(l)) {
		clean := before.Brokers[l].Clean && p.CleanShutdownDetection
		isr, elr = false, clean && (isr || elr)
	}
	known := was.LastKnown | was.Isr | was.Elr
	if p.Recovery == RecoverLastLeader {
		known = was.LastKnown
		if known == 0 && was.Leader != Nobody {
			known = Of(was.Leader.Index())
		}
	}
	switch {
	case isr || c.Isr.Len() > 1:
		return fromIsr
	case elr:
		return fromElr
	case p.Elr && p.Recovery != RecoverNone && known.Has(l) && before.Used.UncleanElections == after.Used.UncleanElections &&
		before.Used.AdminElections == after.Used.AdminElections:
		return lastKnown
	}
	return unclean
}

// lackWords says which committed records the leader that was elected does not have.
func lackWords(s *State) string {
	l := s.Controller.Leader.Index()
	if lacks := lacking(s, l); lacks != nil {
		return fmt.Sprintf(" %s's log lacks the committed %s.", name(l), recordsWithEpochs(lacks))
	}
	return ""
}

// lacking are the committed records that are not in the log of b.
func lacking(s *State, b int) (lacks []Record) {
	log, known := &s.Brokers[b].Log, &s.Ghosts.Committed
	for o := max(s.Ghosts.Deleted, s.Brokers[b].LocalStart()); o < known.End; o++ {
		if o >= log.End || log.Records[o] != known.Records[o] {
			lacks = append(lacks, known.Records[o])
		}
	}
	return lacks
}
