package kafkalog

// nearMissLength is the number of literal bytes after which a failed match
// counts as a damaged or reworded form of the template.
const nearMissLength = 18

// canShowLoss reports whether ignoring an event of this kind could hide a loss.
func canShowLoss(kind Kind) bool {
	switch kind {
	case BecomeLeader, BecomeFollower, StayLeader, StayFollower, ISRShrink, ISRUpdated,
		TruncationPlanned, Truncated, TruncationNoop, TruncatedBelowHighWatermark, AheadOfLeader, LogReset, HighWatermarkLowered,
		LogCreated, LogLoaded, HighWatermarkLoaded, LogCorrupt, PartitionChanged, UncleanElection:
		return true
	}
	return false
}

// resemblesEvidence reports whether a message that matches no template speaks of
// a truncation, an unclean election or a role change. It searches the whole
// text, because an unknown layout may precede the message.
func (p *Parser) resemblesEvidence(b []byte) bool {
	if string(p.context.component) == "RaftManager" {
		return false
	}
	if i := index(b, "starts at "); i >= 0 && indexLiteral(b[i:], "epoch") >= 0 {
		return true
	}
	if contains(b, "UNCLEAN partition") || contains(b, "OnlinePartition with state") {
		return true
	}
	if contains(b, "nclean ") && (contains(b, "nclean election") || contains(b, "nclean leader election")) {
		return containsPartition(b) || contains(b, "topicId")
	}
	return containsTruncateVerb(b) && (p.context.partition != nil || contains(b, " offset ") || containsPartition(b))
}

// containsTruncateVerb ignores the verb inside names of topics and methods.
func containsTruncateVerb(b []byte) bool {
	for {
		i := index(b, "runcat")
		if i < 0 {
			return false
		}
		startsWord := i > 0 && b[i-1]|0x20 == 't' && (i == 1 || !isNameByte(b[i-2]))
		isName := startsWord && (hasSuffix(b[:i-1], "topic ") || hasSuffix(b[:i-1], "group "))
		b = b[i+len("runcat"):]
		if startsWord && !isName && (hasPrefix(b, "ing ") || hasPrefix(b, "ed ") || hasPrefix(b, "e ")) {
			return true
		}
	}
}

func containsPartition(b []byte) bool {
	for len(b) > 0 {
		topic, _, rest, ok := cutPartition(b)
		if ok && !isDigit(topic[0]) { // A date also ends with a dash and a number.
			return true
		}
		b = rest[min(1, len(rest)):]
	}
	return false
}

// findSubject sets the partition of an unrecognized message. It requires a label
// before the name, because names of threads and hosts look like partitions.
func (p *Parser) findSubject(b []byte) {
	for _, label := range [...]string{"partition=", "Partition ", "Leader ", "Follower ", "change for ", "partition ", "Truncating "} {
		if i := index(b, label); i >= 0 && p.event.Topic == "" {
			// A name at the end of the message may be cut off.
			if _, rest := cutName(b[i+len(label):]); len(rest) > 0 {
				p.readPartition(b[i+len(label):])
			}
		}
	}
}
