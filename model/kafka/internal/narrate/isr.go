package narrate

import (
	"fmt"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

// lagSentences gives the offsets from which a leader concludes that followers lag.
func lagSentences(leader *protocol.Broker, lag protocol.BrokerSet) string {
	words := fmt.Sprintf(" At this point, the leader's high watermark is %d and its log end offset is %d", leader.HW, leader.Log.End)
	for f := range protocol.MaxBrokers {
		end := leader.Remotes[f].End
		switch {
		case !lag.Has(f):
		case end.Known():
			words += fmt.Sprintf(". %s last fetched from offset %d", name(f), end.Value())
		default:
			words += fmt.Sprintf(". %s has not fetched yet", name(f))
		}
	}
	return words + "."
}

func (p *Narrator) Shrink(args model.Args, before, after *protocol.State) model.Story {
	l, who := int(args[0]), and(protocol.BrokerSet(args[1]))
	s := model.Story{Title: fmt.Sprintf("%s asks to remove lagging %s from the ISR", name(l), who)}
	lag := lagSentences(&before.Brokers[l], protocol.BrokerSet(args[1]))
	if p.IsrUpdate == protocol.ViaZooKeeper {
		s.Title = fmt.Sprintf("%s removes lagging %s from the ISR", name(l), who)
		s.Words = fmt.Sprintf("%s writes to ZooKeeper to remove lagging %s from the ISR.", name(l), who) + lag +
			isrSentence(before, after, l) + hwSentence(before, after, l)
		s.Arrows = []model.Arrow{send(name(l), controllerLane, "ZooKeeper write (ISR "+after.Controller.Isr.String()+")")}
		return s
	}
	waits := "Until the controller confirms the shrink, the leader cannot commit records without "
	if p.ShrinkEagerly {
		waits = "The leader does not wait for the controller's confirmation, and immediately commits records without "
	}
	verb := " is"
	if protocol.BrokerSet(args[1]).Len() > 1 {
		verb = " are"
	}
	s.Words = fmt.Sprintf("%s finds that %s lagging and sends AlterPartition to shrink the ISR to %s. %s%s.",
		name(l), who+verb, p.Request(after, l).Isr, waits, who) + lag + hwSentence(before, after, l)
	s.Arrows = []model.Arrow{send(name(l), controllerLane, "AlterPartition "+p.Request(after, l).Isr.String())}
	return s
}

func (p *Narrator) ShrinkWithLostResponse(args model.Args, before, after *protocol.State) model.Story {
	l, who := int(args[0]), and(protocol.BrokerSet(args[1]))
	return model.Story{Title: fmt.Sprintf("%s removes %s from the ISR; ZooKeeper's response is lost", name(l), who),
		Words: fmt.Sprintf("%s removes lagging %s from the ISR in ZooKeeper, but the response is lost. %s retries with "+
			"zkVersion %d and is rejected, because its first write raised the version to %d. The leader keeps using ISR %s.", name(l), who, name(l),
			before.Brokers[l].Version.Value(), after.Controller.Version.Value(), after.Brokers[l].Isr) + lagSentences(&before.Brokers[l], protocol.BrokerSet(args[1])),
		Arrows: []model.Arrow{send(name(l), controllerLane, "ZooKeeper write (ISR "+after.Controller.Isr.String()+")")}}
}

func (p *Narrator) LagTimeout(args model.Args, before, after *protocol.State) model.Story {
	l, f := int(args[0]), int(args[1])
	return model.Story{Title: fmt.Sprintf("%s exceeds replica.lag.time.max.ms", name(f)),
		Words: fmt.Sprintf("%s is outside the ISR, and leader %s no longer considers it caught up.", name(f), name(l)) + hwSentence(before, after, l)}
}

func (p *Narrator) IsrExpansion(args model.Args, _, after *protocol.State) model.Story {
	l, isr := name(int(args[0])), p.Request(after, int(args[0])).Isr
	return model.Story{Title: l + " sends AlterPartition to expand the ISR", Words: fmt.Sprintf("%s sends AlterPartition with ISR %s to the controller.", l, isr),
		Arrows: []model.Arrow{send(l, controllerLane, "AlterPartition "+isr.String())}}
}

func (p *Narrator) AlterPartition(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	a := p.Request(before, l)
	if !a.Version.Known() {
		return model.Story{Title: "the controller " + ruling(p.Request(after, l).Answer, "a duplicate AlterPartition"),
			Words: fmt.Sprintf("The controller receives an AlterPartition request from %s that it has already processed.", name(l)) + resultSentence(p.Request(after, l).Answer)}
	}
	return model.Story{Title: "the controller " + ruling(p.Request(after, l).Answer, "ISR "+a.Isr.String()),
		Words: fmt.Sprintf("The controller processes %s's AlterPartition request to change the ISR to %s. The request is valid only if the partition's metadata is still at %s.", name(l), a.Isr, builtOn(a)) + resultSentence(p.Request(after, l).Answer) + partitionSentences(before, after)}
}

// ruling describes the controller's decision on an AlterPartition request, as the predicate of a sentence.
func ruling(a protocol.AlterPartitionResult, request string) string {
	switch a {
	case protocol.IneligibleReplica:
		return "rejects " + request + " with INELIGIBLE_REPLICA"
	case protocol.StaleRequest:
		return "rejects " + request + " as stale"
	}
	return "accepts " + request
}

// resultSentence describes the controller's response to an AlterPartition request.
func resultSentence(a protocol.AlterPartitionResult) string {
	return [...]string{"", " The controller accepts the request.", " The controller rejects the request with INELIGIBLE_REPLICA.",
		" The controller rejects the request as stale.", " The controller accepts the request and starts a new leader epoch."}[a]
}

func builtOn(a *protocol.AlterPartitionRequest) string {
	return fmt.Sprintf("partition epoch %d", a.Version.Int())
}

func (p *Narrator) OrphanedAlterPartition(_ model.Args, before, after *protocol.State) model.Story {
	a := &before.Alter
	words := partitionSentences(before, after)
	if words == "" {
		words = " The leader and the ISR do not change."
	}
	return model.Story{Title: fmt.Sprintf("the controller processes a delayed request for ISR %s", a.Isr),
		Words: fmt.Sprintf("The controller processes an AlterPartition request that %s sent before it stopped. The request "+
			"asks for ISR %s, based on %s.", a.From,
			a.Isr, builtOn(a)) + words}
}

func (p *Narrator) AlterPartitionResponse(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	a, was := p.Request(before, l), before.Brokers[l]
	words := fmt.Sprintf("%s receives the AlterPartition response, %s.", name(l), [...]string{"which is empty",
		"in which the controller accepts the ISR change", "in which the controller rejects the ISR change with INELIGIBLE_REPLICA",
		"in which the controller rejects the request as stale", "in which the controller accepts the ISR change and starts a new leader epoch"}[a.Answer])
	if was.Request = after.Brokers[l].Request; after.Brokers[l] == was {
		words += " The broker's state does not change."
	}
	if hw, couldAdvance := p.NextHW(after, l); couldAdvance && after.Brokers[l].Isr != was.Isr {
		words += fmt.Sprintf(" %s does not recompute its high watermark (%d), although every member of the new ISR has reached offset %d.", name(l), was.HW, hw)
	}
	if current := after.Controller.Version; a.Answer == protocol.StaleRequest && was.Role == protocol.Leader && was.Version < current {
		words += fmt.Sprintf(" %s has partition epoch %d, and waits for the metadata update with the controller's partition epoch %d.", name(l), was.Version.Value(), current.Value())
	}
	return model.Story{Title: name(l) + " receives the AlterPartition response: " + a.Answer.String(), Words: words + isrSentence(before, after, l) + hwSentence(before, after, l),
		Arrows: []model.Arrow{send(controllerLane, name(l), "AlterPartition response ("+a.Answer.String()+")")}}
}

func (p *Narrator) LostAlterPartition(args model.Args, before, _ *protocol.State) model.Story {
	l := int(args[0])
	if p.RequestStageOf(before, l) == protocol.RequestInFlight {
		return model.Story{Title: "an AlterPartition request is lost", Words: fmt.Sprintf("%s's AlterPartition request never reaches the controller.", name(l))}
	}
	return model.Story{Title: "an AlterPartition response is lost", Words: fmt.Sprintf("The controller's AlterPartition response never reaches %s.", name(l))}
}

func (p *Narrator) ResentAlterPartition(args model.Args, _, after *protocol.State) model.Story {
	l, a := name(int(args[0])), p.Request(after, int(args[0]))
	if !a.Version.Known() {
		return model.Story{Title: fmt.Sprintf("%s resends AlterPartition", l), Words: fmt.Sprintf("%s resends an AlterPartition request that "+
			"the controller has already processed.", l),
			Arrows: []model.Arrow{send(l, controllerLane, "AlterPartition")}}
	}
	return model.Story{Title: fmt.Sprintf("%s resends AlterPartition with ISR %s", l, a.Isr), Words: fmt.Sprintf("%s resends its AlterPartition request for ISR %s.", l, a.Isr),
		Arrows: []model.Arrow{send(l, controllerLane, "AlterPartition "+a.Isr.String())}}
}

func (p *Narrator) RetriableError(args model.Args, before, after *protocol.State) model.Story {
	l := int(args[0])
	words := fmt.Sprintf("The controller returns a retriable error to %s. The leader cannot retry, because it still marks the"+
		" first request as in flight.", name(l))
	switch was, is := before.Brokers[l].Change, after.Brokers[l].Change; {
	case was.Kind == protocol.NoChange:
	case is == was:
		words += fmt.Sprintf(" %s keeps waiting for its ISR change (%s) and sends nothing.", name(l), is)
	default:
		words += fmt.Sprintf(" %s abandons its ISR change (%s).", name(l), was)
	}
	return model.Story{Title: fmt.Sprintf("%s's AlterPartition fails with a retriable error", name(l)), Words: words,
		Arrows: []model.Arrow{send(controllerLane, name(l), "retriable error")}}
}

func (p *Narrator) RejectionByDeposedController(args model.Args, _, _ *protocol.State) model.Story {
	l := name(int(args[0]))
	return model.Story{Title: "a deposed controller rejects AlterPartition with FENCED_LEADER_EPOCH",
		Words: fmt.Sprintf("A deposed controller tells %s that its leader epoch is fenced, and %s accepts that response.", l, l)}
}

func (p *Narrator) MinIsrChange(args model.Args, before, after *protocol.State) model.Story {
	story := model.Story{Title: fmt.Sprintf("min.insync.replicas becomes %d", args[0]),
		Words: fmt.Sprintf("An operator sets min.insync.replicas to %d.", args[0])}
	if int(args[0]) == p.ControllerMinIsr(&before.Controller) {
		story.Title = fmt.Sprintf("min.insync.replicas is set to %d again", args[0])
		story.Words = fmt.Sprintf("An operator sets min.insync.replicas to its current value, %d.", args[0])
	}
	story.Words += partitionSentences(before, after)
	if c := &after.Controller; before.Controller.LastKnown != 0 && c.LastKnown == 0 && c.Leader == protocol.NoBroker {
		story.Words += " The controller also forgets which broker led last, so only an unclean election can end the outage."
	}
	return story
}
