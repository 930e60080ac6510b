package script

// This file computes values that the state stores only if an action reads them.

import (
	"mc/model/kafka"
	"mc/model/kafka/internal/protocol"
)

// flushedOffset returns the offset up to which a broker's log is on disk.
func flushedOffset(p *kafka.Protocol, b *kafka.Broker) kafka.Offset {
	if p.FsyncEachWrite && !(*protocol.Protocol)(p).Tracks().FlushedOffset {
		return b.Log.End
	}
	return b.Flushed
}

// epochStart returns the offset at which a leader's epoch starts, or 0 for another broker.
func epochStart(p *kafka.Protocol, b *kafka.Broker) kafka.Offset {
	if p.KeepsEpochStart || b.Role != kafka.Leader {
		return b.EpochStart
	}
	start := b.Log.End
	for start > 0 && b.Log.Records[start-1].Epoch() == b.Epoch {
		start--
	}
	return start
}
