package narrate

import (
	"fmt"
	"strings"

	"mc/model"
	"mc/model/kafka/internal/protocol"
)

func (p *Narrator) TwoFencings(args model.Args, before, after *protocol.State) model.Story {
	a, b := name(int(args[0])), name(int(args[1]))
	return model.Story{Title: fmt.Sprintf("the sessions of %s and %s expire", a, b),
		Words: fmt.Sprintf("The sessions of %s and %s expire together. The controller computes both removals from the same "+
			"ISR, so removing %s undoes the first removal.", a, b, b) +
			partitionSentences(before, after)}
}

func UncleanElection(_ model.Args, before, after *protocol.State) model.Story {
	return model.Story{Title: "an operator requests an unclean election",
		Words:  "An operator requests an unclean election for the offline partition." + partitionSentences(before, after),
		Arrows: []model.Arrow{send(clientsLane, controllerLane, "ElectLeaders")}}
}

func (p *Narrator) DeposedElection(_ model.Args, before, after *protocol.State) model.Story {
	d := before.Controller.Decided
	words := fmt.Sprintf("The deposed controller wakes up and writes that %s leads epoch %d with ISR %s. ", d.Leader, d.Epoch, d.Isr)
	if !p.DeposedControllerWrites {
		return model.Story{Title: "a deposed controller's write is rejected", Words: words + "ZooKeeper rejects the write because a newer " +
			"controller exists."}
	}
	return model.Story{Title: "a deposed controller overwrites the leader and ISR", Words: words + fmt.Sprintf("The write replaces leader %s, epoch %d and ISR %s.",
		before.Controller.Leader, before.Controller.Epoch, before.Controller.Isr)}
}

// Reassignment describes the start of a reassignment. target decodes the action's arguments.
func (p *Narrator) Reassignment(target func(model.Args) protocol.ReplicaList) Description {
	return func(args model.Args, before, after *protocol.State) model.Story {
		to, verb := target(args).String(), " begins"
		if c := &before.Controller; c.Adding|c.Removing != 0 {
			verb = " replaces the one in progress"
		}
		s := p.AssignmentChange("A reassignment to "+to+verb)(args, before, after)
		s.Arrows = []model.Arrow{send(clientsLane, controllerLane, "replicas := "+to)}
		return s
	}
}

// AssignmentChange describes a change of the assignment. what starts the first sentence.
func (p *Narrator) AssignmentChange(what string) Description {
	return func(_ model.Args, before, after *protocol.State) model.Story {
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
		return model.Story{Title: fmt.Sprintf("%s%s", strings.ToLower(what[:1]), what[1:]), Words: words + partitionSentences(before, after)}
	}
}

func (p *Narrator) StopReplica(args model.Args, before, after *protocol.State) model.Story {
	b := int(args[0])
	was, is := &before.Brokers[b], &after.Brokers[b]
	asked := before.Brokers[b].StopReplica
	s := model.Story{Title: fmt.Sprintf("%s stops its replica", name(b)),
		Words:  fmt.Sprintf("A StopReplica request from leader epoch %d reaches %s, which deletes its replica.", asked.Value(), name(b)),
		Arrows: []model.Arrow{send(controllerLane, name(b), "StopReplica")}}
	switch {
	case is.Role != protocol.Idle:
		s.Title = fmt.Sprintf("%s ignores a StopReplica request", name(b))
		s.Words = fmt.Sprintf("A StopReplica request from leader epoch %d reaches %s. The broker is already in epoch %d and "+
			"ignores the request.",
			asked.Value(), name(b), is.Epoch)
	case was.Epoch > asked.Value():
		s.Words += fmt.Sprintf(" The request is stale, because the broker is already in epoch %d.", was.Epoch)
	case was.Log.End > 0:
		s.Words += fmt.Sprintf(" The deleted log ended at offset %d.", was.Log.End)
	}
	return s
}

// electionReason explains why the new leader was chosen and which committed records it lacks,
// or why the partition is offline.
func (p *Narrator) electionReason(rule string, before, after *protocol.State) string {
	was, c := &before.Controller, &after.Controller
	switch {
	case c.Leader == was.Leader && c.Epoch == was.Epoch:
		return ""
	case c.Leader == protocol.NoBroker:
		return p.offlineReason(c)
	case staysLeader(before, after):
		return ""
	}
	l, one := name(c.Leader.Index()), "the first replica"
	if p.AnyLeader {
		one = "a replica"
	} else if c.Order != 0 { // A reassignment has changed the order of preference.
		one = "the first replica (in the order of the assignment " + p.Assignment(c).String() + ")"
	}
	switch kind := p.electionKindOf(before, after); {
	case rule == "DeposedWrites":
		return fmt.Sprintf(" %s was in the ISR %s when the deposed controller chose it.", l, was.Decided.Isr) + missingSentence(after)
	case rule == "Elect":
		return fmt.Sprintf(" %s can be elected because it is in the ISR %s and is neither fenced nor shutting down.", l, c.Isr) + missingSentence(after)
	case kind == fromIsr && c.Isr.Len() == 1:
		return fmt.Sprintf(" The controller chose %s because it is the only replica left in the ISR%s.", l, p.eligibility(before, after)) + missingSentence(after)
	case kind == fromIsr && (p.AnyLeader || p.PreferredLeader(c, p.ActiveReplicas(c)&c.Isr) == c.Leader):
		return fmt.Sprintf(" The controller chose %s because it is %s in the ISR %s that is neither fenced nor shutting down%s.",
			l, one, c.Isr, p.eligibility(before, after)) + missingSentence(after)
	case kind == fromIsr:
		return fmt.Sprintf(" %s can be elected because it is in the ISR %s.", l, c.Isr) + missingSentence(after)
	case kind == fromElr:
		return fmt.Sprintf(" The ISR was empty, so the controller chose from the ELR. %s was in the ELR %s and was neither fenced nor shutting down.",
			l, c.Elr|protocol.SetOf(c.Leader.Index())) + missingSentence(after)
	case kind == aggressive:
		return fmt.Sprintf(" No ISR or ELR member is available, and aggressive recovery does not wait for one. The controller chose %s because it has"+
			" the most complete log among the available replicas %s.", l, p.ActiveReplicas(c)) + missingSentence(after)
	case kind == lastKnown && p.Recovery == protocol.RecoverLastLeader:
		return fmt.Sprintf(" The controller chose %s because the ISR and ELR are empty and %[1]s is the last known leader.", l) + missingSentence(after)
	case kind == lastKnown:
		return fmt.Sprintf(" The controller chose %s because the ISR and ELR are empty and %[1]s has the most complete log among the last known"+
			" ELR members.", l) +
			missingSentence(after)
	}
	return fmt.Sprintf(" %s is %s, so the election is unclean. The controller picks %s that is "+
		"neither fenced nor shutting down.", l, p.outsideIsr(), one) +
		missingSentence(after)
}

// outsideIsr describes a replica that only an unclean election can choose.
func (p *Narrator) outsideIsr() string {
	if p.Elr {
		return "in neither the ISR nor the ELR"
	}
	return "not in the ISR"
}

// eligibility explains why a broker that has stopped or been fenced is still elected from
// the ISR. It returns "" or a sentence that starts with ". " and has no final period.
func (p *Narrator) eligibility(before, after *protocol.State) string {
	was, l := &before.Controller, after.Controller.Leader.Index()
	switch {
	case p.electionKindOf(before, after) != fromIsr:
		return ""
	case after.Brokers[l].Down():
		return fmt.Sprintf(". %s is down, but it stays in the ISR until its session expires", name(l))
	case !p.Elr && was.Isr == protocol.SetOf(l) && (was.Fenced.Has(l) || before.Brokers[l].Down()):
		return ". Without eligible leader replicas (ELR), the last ISR member stays in the ISR even if it has lost records"
	}
	return ""
}

// staysLeader reports whether the same running broker leads before and after a step.
func staysLeader(before, after *protocol.State) bool {
	l := after.Controller.Leader
	return l != protocol.NoBroker && l == before.Controller.Leader && before.Brokers[l.Index()] == after.Brokers[l.Index()]
}

// offlineReason explains why no leader can be elected.
func (p *Narrator) offlineReason(c *protocol.Controller) string {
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
	case p.UncleanSettingIgnored && p.Bounds().UncleanElections.Enabled():
		return " No leader can be elected: " + words + ". The controller ignores unclean.leader.election.enable (KAFKA-12670)."
	case !p.UncleanElectionEnabled() && !p.RecoversAtOnce():
		return " No leader can be elected: " + words + ". Unclean leader election is disabled."
	case p.ActiveReplicas(c) == 0:
		return " No leader can be elected: " + words + ". No other replica is available."
	}
	return " No leader can be elected: " + words + ". The trace has reached its limit on unclean elections."
}

// electionKind is the set from which a leader was chosen.
type electionKind uint8

const (
	fromIsr electionKind = iota
	fromElr
	lastKnown
	aggressive
	unclean
)

// electionKindOf classifies the election in a step. A broker that registered in the step
// may have left the ISR and the ELR first.
func (p *Narrator) electionKindOf(before, after *protocol.State) electionKind {
	was, c := &before.Controller, &after.Controller
	l := c.Leader.Index()
	isr, elr := was.Isr.Has(l), was.Elr.Has(l)
	if before.Brokers[l].Down() && !after.Brokers[l].Down() && p.ReregRemovesIsr && (p.Elr || was.Isr != protocol.SetOf(l)) {
		clean := before.Brokers[l].Clean && p.CleanShutdownDetection
		isr, elr = false, clean && (isr || elr)
	}
	if old := was.Leader; old != protocol.NoBroker && p.RequestStageOf(before, old.Index()) == protocol.RequestInFlight {
		// An expansion that completes a reassignment can make the new member the leader.
		isr = isr || p.RequestStageOf(after, old.Index()) == protocol.ResponseInFlight && p.Request(before, old.Index()).Isr.Has(l)
	}
	known := was.LastKnown | was.Isr | was.Elr
	if p.Recovery == protocol.RecoverLastLeader {
		known = was.LastKnown
		if known == 0 && was.Leader != protocol.NoBroker {
			known = protocol.SetOf(was.Leader.Index())
		}
	}
	switch {
	case isr || c.Isr.Len() > 1:
		return fromIsr
	case elr:
		return fromElr
	case p.RecoversAtOnce():
		return aggressive
	case p.Elr && p.Recovery != protocol.RecoverNone && known.Has(l) && before.Used.UncleanElections == after.Used.UncleanElections &&
		before.Used.AdminElections == after.Used.AdminElections:
		return lastKnown
	}
	return unclean
}

// missingSentence names the committed records that the elected leader lacks.
func missingSentence(s *protocol.State) string {
	l := s.Controller.Leader.Index()
	if lacks := missingRecords(s, l); lacks != nil {
		return fmt.Sprintf(" %s's log lacks the committed %s.", name(l), RecordsWithEpochs(lacks))
	}
	return ""
}

// missingRecords returns the committed records that are not in broker b's log.
func missingRecords(s *protocol.State, b int) (lacks []protocol.Record) {
	log, known := &s.Brokers[b].Log, &s.Ghosts.Committed
	for o := max(s.Ghosts.Deleted, s.Brokers[b].LocalStart()); o < known.End; o++ {
		if o >= log.End || log.Records[o] != known.Records[o] {
			lacks = append(lacks, known.Records[o])
		}
	}
	return lacks
}
