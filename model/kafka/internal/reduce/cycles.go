package reduce

// This file declares which steps of the model can lie on a cycle; see transition.Cycles.

import (
	"encoding/binary"
	"hash/maphash"
	"unsafe"

	"mc/model/kafka/detail"
	"mc/model/kafka/internal/protocol"
	"mc/model/transition"
)

// cycles returns nil if lag timeouts are unlimited, because the partition epoch may then grow forever.
func cycles(p *protocol.Protocol, rules []rule) *transition.Cycles {
	if lags := p.Bounds().LagTimeouts; lags.Enabled() && !lags.Counted {
		return nil
	}
	// The controller's state and the brokers' metadata decide whether these rules are enabled and fair.
	persistent := []string{"Learn", "Unfence", "Restart", "Fence"}
	if p.SingleController { // Otherwise a deposed controller can reject a request again and again.
		persistent = append([]string{"AlterPartition", "AlterPartitionAnswer", "LateAlterPartition"}, persistent...)
	}
	seed := maphash.MakeSeed()
	return &transition.Cycles{
		Rank:       func(s transition.Ptr) uint64 { return rank(p, transition.As[protocol.State](s)) },
		Persistent: persistent,
		Phase: func(s transition.Ptr) uint64 {
			return maphash.Comparable(seed, phaseOf(p, transition.As[protocol.State](s)))
		},
		Lifted:  "max_leader_epoch",
		CatchUp: "Learn",
		Fit: func(r transition.ReadSet, catchesUp bool) []*transition.Abstraction {
			// A halt lowers the rank, and only an exact search audits every step. An elected broker
			// that has not registered yet cannot become leader, which restoreFollowers does not allow for.
			if !covered(p) || p.HaltsOutOfRange() || p.RestartInSteps {
				return nil
			}
			return newAbstractor(p, rules).fitCycles(r, catchesUp)
		},
	}
}

// rank orders states by the counted events, then by the partition epoch, then by
// the recovery of stopped or fenced brokers, and then by the metadata that brokers have applied.
func rank(p *protocol.Protocol, s *protocol.State) uint64 {
	var recovery, metadata uint64
	for b := range p.Brokers {
		recovery += recoveryStage(s, b)
		if x := &s.Brokers[b]; x.Role == protocol.Leader || x.Role == protocol.Follower {
			metadata += (uint64(x.Epoch)+1)<<8 + uint64(x.Version)
		}
	}
	return totalEvents(&s.Used)<<48 | uint64(s.Controller.Version)<<32 | recovery<<24 | metadata
}

// totalEvents returns the sum of the counts. It adds eight at a time, because a search ranks every step.
func totalEvents(used *protocol.EventCounts) (total uint64) {
	const evenBytes, everyPair = 0x00ff00ff00ff00ff, 0x0001000100010001
	counts := unsafe.Slice((*uint8)(unsafe.Pointer(used)), unsafe.Sizeof(*used))
	var pairs uint64 // four sums of 16 bits
	for ; len(counts) >= 8; counts = counts[8:] {
		word := binary.LittleEndian.Uint64(counts)
		pairs += word&evenBytes + word>>8&evenBytes
	}
	for _, n := range counts {
		total += uint64(n)
	}
	return total + pairs*everyPair>>48
}

// recoveryStage numbers the stages from a fault of broker b to its return.
func recoveryStage(s *protocol.State, b int) uint64 {
	isUnregistered, isFenced := s.Brokers[b].Down() || s.Brokers[b].Boot == protocol.Starting, s.Controller.Fenced.Has(b)
	switch {
	case isUnregistered && !isFenced:
		return 1
	case isUnregistered:
		return 2
	case s.Controller.ShuttingDown.Has(b):
		return 0
	case isFenced:
		return 3
	}
	return 4
}

// A phase is the part of a state that only faults, writes and the controller change.
type phase struct {
	controller protocol.Controller
	used       protocol.EventCounts
	down       protocol.BrokerSet
}

func phaseOf(p *protocol.Protocol, s *protocol.State) phase {
	f := phase{controller: s.Controller, used: s.Used}
	f.controller.Epoch, f.controller.Version, f.used.LagTimeouts = 0, 0, 0
	clear(f.controller.Incarnations[:])
	for b := range p.Brokers {
		if s.Brokers[b].Down() {
			f.down |= protocol.SetOf(b)
		}
	}
	return f
}

// outdatedDetails exist only while some broker has not applied the latest metadata.
const outdatedDetails = detail.PastEpochs | detail.FollowerRoles | detail.DeposedChanges | detail.FailedShrinks

// fitCycles implements transition.Cycles.Fit.
func (a *abstractor) fitCycles(r transition.ReadSet, catchesUp bool) []*transition.Abstraction {
	missesUpdates := a.IsrNewsLost || a.DeafWhileStopping // See HasMetadataUpdate.
	if catchesUp && !missesUpdates {
		r.Details &^= outdatedDetails
	}
	smallest := a.fit(r, a.allowsCoarseModel())
	if !smallest.IsCoarse() {
		return []*transition.Abstraction{smallest}
	}
	return []*transition.Abstraction{smallest, a.fit(r, false)}
}
