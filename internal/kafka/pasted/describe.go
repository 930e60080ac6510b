package pasted

import (
	"fmt"

	"mc/internal/kafka/kafkalog"
)

// describe states the values that matter for data loss. It returns "" for other events.
func describe(e *kafkalog.Event) string {
	partition := "the partition"
	if e.Topic != "" {
		partition = fmt.Sprintf("%s-%d", e.Topic, e.Partition)
	}
	broker := "The broker"
	if e.Node >= 0 {
		broker = fmt.Sprintf("Broker %d", e.Node)
	}
	position := fmt.Sprintf("Its log end offset is %d and its high watermark is %d.", e.Offset, e.HighWatermark)
	if e.HighWatermark < 0 {
		position = fmt.Sprintf("Its log end offset is %d.", e.Offset)
	}
	switch {
	case e.Future:
		return ""
	case e.Unclean && e.Leader >= 0:
		return fmt.Sprintf("Broker %d leads %s after an unclean election.", e.Leader, partition)
	case e.Kind == kafkalog.BecomeLeader:
		return fmt.Sprintf("%s leads %s in leader epoch %d. %s", broker, partition, e.LeaderEpoch, position)
	case e.Kind == kafkalog.BecomeFollower && e.Leader == kafkalog.NoLeader:
		return fmt.Sprintf("%s learned that %s has no leader in leader epoch %d. %s", broker, partition, e.LeaderEpoch, position)
	case e.Kind == kafkalog.BecomeFollower:
		return fmt.Sprintf("%s is a follower of %s in leader epoch %d. %s", broker, partition, e.LeaderEpoch, position)
	case e.Kind == kafkalog.Truncated, e.Kind == kafkalog.TruncationPlanned:
		return fmt.Sprintf("%s truncates %s, deleting any records at offset %d and above.", broker, partition, e.Offset)
	case e.Kind == kafkalog.TruncatedBelowHighWatermark && e.Offset < e.HighWatermark:
		return fmt.Sprintf("%s deletes offsets %d to %d of %s, which it considered committed.", broker, e.Offset, e.HighWatermark-1, partition)
	}
	return ""
}
