package pasted

import (
	"fmt"
	"regexp"
	"strconv"

	"mc/internal/forensics/kafkalog"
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
		caveat := "If the broker runs Kafka 2.8.0 to 3.4.0, they may have been uncommitted."
		if e.Template.Class == "UnifiedLog" {
			caveat = "The message's format is newer than the fix for KAFKA-14704, so this is not a false alarm."
		}
		return fmt.Sprintf("%s deletes offsets %d to %d of %s, which it considered committed. %s", broker, e.Offset, e.HighWatermark-1, partition, caveat)
	}
	return ""
}

var logStartError = regexp.MustCompile(`(?i)increment the log start offset to (\d+) .*high watermark (\d+)`)

// describeLogStart points out a log start offset that no leader can have sent.
// It returns "" for a plausible offset and for other messages.
func describeLogStart(message string) string {
	// A partition that receives a million records a second needs more than 11 days for this lead.
	const maxLead = 1e12
	m := logStartError.FindStringSubmatch(message)
	if m == nil {
		return ""
	}
	start, _ := strconv.ParseFloat(m[1], 64) // the pattern admits only digits
	highWatermark, _ := strconv.ParseFloat(m[2], 64)
	if start-highWatermark <= maxLead {
		return ""
	}
	return fmt.Sprintf("The log start offset %s is implausibly far above the high watermark %s, which suggests a corrupt Fetch response.", m[1], m[2])
}
