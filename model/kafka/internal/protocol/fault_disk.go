package protocol

// LogDirState is the health of the log directory that holds a replica.
type LogDirState uint8

const (
	DirOnline   LogDirState = iota
	DirFailed               // the controller does not know yet
	DirReported             // the controller has marked the replica offline
)

// ReplicaOffline reports whether a broker has lost its replica with its log directory.
func (p *Protocol) ReplicaOffline(b *Broker) bool {
	return b.Dir != DirOnline && !p.ReplicaRecreatedInOtherDir
}

// FailLogDir has the replica's log directory fail. The broker keeps running without the replica.
func (p *Protocol) FailLogDir(s *State, out *Steps) {
	for b := range p.Brokers {
		old := &s.Brokers[b]
		if old.Role != Follower && old.Role != Leader || old.Dir != DirOnline {
			continue
		}
		if p.bounds.DirFailures.blocks(s.Used.DirFailures, out) {
			return
		}
		next := out.Step(uint8(b))
		p.bounds.DirFailures.count(&next.Used.DirFailures)
		p.stopProcess(next, b)
		if !p.DirectoryFailsAlone { // Before KIP-112 (KIP-858 in KRaft), the broker stops.
			continue
		}
		broker := &next.Brokers[b]
		if p.ReplicaRecreatedInOtherDir { // KAFKA-16234: the replica returns with an empty log.
			*broker = Broker{}
		}
		broker.Role, broker.Boot, broker.Dir = Idle, old.Boot, DirFailed
	}
}

// ReportFailedLogDir has the controller mark the replica offline and remove it from the ISR.
// The replica cannot be elected until its broker registers again.
func (p *Protocol) ReportFailedLogDir(s *State, out *Steps) {
	if !p.DirectoryFailsAlone {
		return
	}
	for b := range p.Brokers {
		if s.Brokers[b].Dir != DirFailed || s.Brokers[b].Boot == Starting {
			continue
		}
		next := p.controllerStep(out, uint8(b))
		next.Brokers[b].Dir = DirReported
		next.Controller.Offline |= SetOf(b)
		p.finishControllerStep(s, next, out, 0, p.removeFromIsr(next, b), uint8(b))
	}
}

// ReplaceDisk deletes a broker's log, checkpoints and clean-shutdown file.
func (p *Protocol) ReplaceDisk(s *State, out *Steps) {
	bound := &p.bounds.DiskReplacements
	if !bound.Enabled() || bound.blocks(s.Used.DiskReplacements, out) {
		return
	}
	for b := range p.Brokers {
		p.emptyDisk(out.Step(uint8(b)), b)
	}
}

// LoseLogDir removes the replica's log directory from a broker that has shut down cleanly.
// The broker's other directories still have their clean-shutdown files, and the broker reads
// only those when it registers (KAFKA-21954).
//
// This outcome is separate from ReplaceDisk, because the same releases detect a broker
// that starts with a new, empty directory.
//
// Kafka: LogManager.readBrokerEpochFromCleanShutdownFiles.
func (p *Protocol) LoseLogDir(s *State, out *Steps) {
	bound := &p.bounds.DiskReplacements
	if !p.LostDirKeepsCleanShutdown || !bound.Enabled() {
		return
	}
	for b := range p.Brokers {
		if !s.Brokers[b].Down() || !s.Brokers[b].Clean {
			continue
		}
		if bound.blocks(s.Used.DiskReplacements, out) {
			return
		}
		next := out.Step(uint8(b))
		p.emptyDisk(next, b)
		next.Brokers[b].Clean = true
	}
}

// emptyDisk stops broker b and deletes all its files.
func (p *Protocol) emptyDisk(s *State, b int) {
	p.bounds.DiskReplacements.count(&s.Used.DiskReplacements)
	if !s.Brokers[b].Down() {
		p.stopProcess(s, b)
	}
	s.Brokers[b] = Broker{Role: Stopped}
	if p.TrackRestarts {
		s.Ghosts.Suspects |= SetOf(b)
	}
}

// MoveLogDir moves a replica to another log directory of its broker. The epoch cache
// loses any epoch that has no records yet (KAFKA-15608).
func (p *Protocol) MoveLogDir(s *State, out *Steps) {
	if p.SwapKeepsEpoch {
		return
	}
	for b := range p.Brokers {
		broker := &s.Brokers[b]
		if broker.Down() || p.ReplicaOffline(broker) || broker.Half != 0 {
			continue
		}
		if p.bounds.LogDirMoves.blocks(s.Used.LogSwaps, out) {
			return
		}
		next := out.Step(uint8(b))
		p.bounds.LogDirMoves.count(&next.Used.LogSwaps)
		next.Brokers[b].Cache.truncateFromEnd(broker.Log.End)
	}
}
