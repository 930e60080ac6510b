package protocol

// BootStage is the progress of a restart that takes several steps.
type BootStage uint8

const (
	InService  BootStage = iota
	Starting             // the logs are loaded, but the broker has not registered
	Registered           // the broker is fenced until its first heartbeat
)

// Crash kills a broker's process. Its records survive in the page cache.
func (p *Protocol) Crash(s *State, out *Steps) {
	for b := range p.Brokers {
		if s.Brokers[b].Down() {
			continue
		}
		if p.bounds.Crashes.blocks(s.Used.Kills, out) {
			return
		}
		next := out.Step(uint8(b))
		p.bounds.Crashes.count(&next.Used.Kills)
		p.stopProcess(next, b)
	}
}

// PowerFailure stops a broker and loses all its unflushed records, even committed ones.
func (p *Protocol) PowerFailure(s *State, out *Steps) {
	for b := range p.Brokers {
		if s.Brokers[b].Down() {
			continue
		}
		if p.bounds.PowerFailures.blocks(s.Used.LossyCrashes, out) {
			return
		}
		p.failPower(out.Step(uint8(b)), b, s.Brokers[b].Flushed)
	}
}

// PartialPowerFailure is a power failure that some unflushed records survive.
func (p *Protocol) PartialPowerFailure(s *State, out *Steps) {
	if !p.PartialLoss {
		return
	}
	for b := range p.Brokers {
		broker := &s.Brokers[b]
		for end := max(broker.Flushed, p.DurableLogStart(broker)) + 1; !broker.Down() && end < broker.Log.End; end++ {
			if p.bounds.PowerFailures.blocks(s.Used.LossyCrashes, out) {
				return
			}
			p.failPower(out.Step(uint8(b), uint8(end)), b, end)
		}
	}
}

// failPower stops broker b. Only its records below offset end survive.
func (p *Protocol) failPower(s *State, b int, end Offset) {
	p.bounds.PowerFailures.count(&s.Used.LossyCrashes)
	p.stopProcess(s, b)
	p.loseUnflushed(s, b, end)
}

// StartControlledShutdown has the controller move leadership and ISR membership off a broker.
func (p *Protocol) StartControlledShutdown(s *State, out *Steps) {
	exhausted := p.bounds.ControlledShutdowns.exhausted(s.Used.CleanStops)
	for b := range p.Brokers {
		if s.Controller.ShuttingDown.Has(b) || s.Brokers[b].Down() || s.Brokers[b].Boot == Starting {
			continue
		}
		next := p.controllerStep(out, uint8(b))
		p.bounds.ControlledShutdowns.count(&next.Used.CleanStops)
		next.Controller.ShuttingDown |= SetOf(b)
		if update := p.removeFromIsr(next, b); p.withinBounds(s, next, out, exhausted, update) {
			p.branchOnLeader(next, out, update, uint8(b))
		}
	}
}

// FinishControlledShutdown has a broker that no longer leads flush its log, write its
// checkpoints and the clean-shutdown file, and exit.
func (p *Protocol) FinishControlledShutdown(s *State, out *Steps) {
	for b := range p.Brokers {
		if !s.Controller.ShuttingDown.Has(b) || s.Brokers[b].Down() || s.Controller.Leader == IDOf(b) {
			continue
		}
		next := out.Step(uint8(b))
		broker := &next.Brokers[b]
		online := !p.ReplicaOffline(broker)
		if online && p.tracks.FlushedOffset {
			p.flush(broker)
		}
		if online && p.tracks.HWCheckpoint {
			broker.Checkpoint = broker.HW
		}
		p.checkpointLogStart(broker)
		p.stopProcess(next, b)
		broker.Clean = online && s.Brokers[b].Boot != Starting // The file holds a registered broker epoch.
		next.Controller.ShuttingDown &^= SetOf(b)
		next.Controller.Fenced |= SetOf(b)
	}
}

// MustShutDown reports whether broker b is in a controlled shutdown that it cannot leave.
// In ZooKeeper mode, an expired session aborts the shutdown instead.
func (p *Protocol) MustShutDown(c *Controller, b int) bool {
	return p.IsrUpdate == ViaAlterPartition && c.ShuttingDown.Has(b)
}

// stopProcess discards everything that broker b holds only in memory. It also applies the
// routine effects of loading the log, because nothing reads the files before the restart.
func (p *Protocol) stopProcess(s *State, b int) {
	x := &s.Brokers[b]
	x.Start = p.DurableLogStart(x)
	if x.Half != 0 {
		x.Log.Records[x.Log.End] = 0
	}
	if p.tracks.HWCheckpoint { // Otherwise the model keeps the exact high watermark.
		p.updateFollowerHW(x, x.Checkpoint)
	}
	if p.CacheRepairedOnLoad { // KAFKA-16541
		x.Cache.truncateFromEnd(x.Log.End)
	}
	p.orphanRequest(s, b)
	for other := range p.Brokers {
		s.Brokers[other].Sessions &^= SetOf(b)
		s.Brokers[other].Starved &^= SetOf(b)
	}
	if p.tracks.DelayedProduce {
		for i, request := range s.Outlived {
			if request.At() == IDOf(b) {
				s.Outlived[i] = 0
			}
		}
	}
	*x = Broker{Role: Stopped, Log: x.Log, HW: x.HW, Checkpoint: x.Checkpoint, Flushed: x.Flushed, Cache: x.Cache,
		RecoveryPoint: x.RecoveryPoint, IndexTorn: x.IndexTorn, HalfAt: x.HalfAt, HalfRecord: x.HalfRecord,
		Start: x.Start, StartOnDisk: x.StartOnDisk, Local: x.Local}
}

// Restart has a broker load its log, register and be unfenced, all in one step.
// If the partition is offline, the controller tries to elect a leader.
func (p *Protocol) Restart(s *State, out *Steps) {
	if p.RestartInSteps {
		return
	}
	for b := range p.Brokers {
		if !s.Brokers[b].Down() || !p.RestartBeforeFence && !s.Controller.Fenced.Has(b) {
			continue
		}
		next := p.controllerStep(out, uint8(b))
		c := &next.Controller
		next.Brokers[b].Role = Idle
		p.loadLog(&next.Brokers[b])
		update := p.register(next, b)
		blocked := p.boundsOnUncleanElection(s, next)
		if c.Version == s.Controller.Version { // The registration held no election.
			blocked = 0
		}
		if !update.epochTooHigh {
			c.Fenced &^= SetOf(b)
			if c.Leader == NoBroker {
				update = p.changeIsr(next, c.Isr)
			}
		}
		if blocked != 0 && !update.epochTooHigh && c.Leader != NoBroker {
			out.Stopped(blocked, uint8(b))
		}
		p.finishControllerStep(s, next, out, 0, update, uint8(b))
	}
}

// LeadsAfterUncleanRestart reports whether the controller would elect stopped broker b
// if b restarted now without a clean-shutdown file.
func (p *Protocol) LeadsAfterUncleanRestart(s State, b int) bool {
	s.Brokers[b].Clean = false
	p.register(&s, b)
	s.Controller.Fenced &^= SetOf(b)
	p.changeIsr(&s, s.Controller.Isr)
	return s.Controller.Leader == IDOf(b)
}

// StartProcess has a broker load its log. It can fetch before it registers, but cannot lead.
func (p *Protocol) StartProcess(s *State, out *Steps) {
	for b := range p.Brokers {
		if p.RestartInSteps && s.Brokers[b].Down() {
			broker := &out.Step(uint8(b)).Brokers[b]
			broker.Role, broker.Boot = Idle, Starting
			p.loadLog(broker)
		}
	}
}

// RegisterBroker has the controller accept a started broker once its old session has expired.
func (p *Protocol) RegisterBroker(s *State, out *Steps) {
	for b := range p.Brokers {
		if s.Brokers[b].Boot != Starting || !s.Controller.Fenced.Has(b) {
			continue
		}
		next := p.controllerStep(out, uint8(b))
		next.Brokers[b].Boot = Registered
		p.finishControllerStep(s, next, out, 0, p.register(next, b), uint8(b))
	}
}

// register gives broker b a new broker epoch. After an unclean shutdown, the broker may
// have lost records, so it leaves both the ISR and the ELR (KIP-966).
//
// Kafka: ClusterControlManager.registerBroker.
func (p *Protocol) register(s *State, b int) partitionUpdate {
	c, clean := &s.Controller, s.Brokers[b].Clean
	s.Brokers[b].Clean = false
	if p.tracks.BrokerEpochs {
		c.Incarnations[b]++
	}
	c.ShuttingDown &^= SetOf(b)
	c.Offline &^= SetOf(b)
	// Before KAFKA-18106, a broker that restarted within its session stayed in the ISR.
	if !p.ReregRemovesIsr || !(c.Isr | c.Elr).Has(b) {
		return partitionUpdate{}
	}
	c.Fenced |= SetOf(b)
	if clean && p.CleanShutdownDetection { // since KAFKA-18635
		return p.removeFromIsr(s, b)
	}
	old := *c
	return p.updatePartition(s, &old, partitionChange{isr: c.Isr &^ SetOf(b), uncleanShutdown: SetOf(b)})
}
