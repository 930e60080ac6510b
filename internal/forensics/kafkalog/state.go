package kafkalog

import "slices"

// readState reads the fields of a partition's state. Kafka's classes print a
// field as "isr=[1, 2]", as "ISR:1,2" or as "isr: [1, 2] -> [1]".
func (p *Parser) readState(b []byte) bool {
	e := &p.event
	p.previousAdding = nil
	for ok := true; ok; {
		end := 0
		for end < len(b) && b[end] != '=' && b[end] != ':' {
			end++
		}
		if end == len(b) {
			return true
		}
		start := end
		for start > 0 && isLetter(b[start-1]) {
			start--
		}
		key := b[start:end]
		b = skipSpace(b[end+1:])
		switch string(key) {
		case "leader", "Leader":
			b, ok = cutChange(b, cutInt[int32], &e.PreviousLeader, &e.Leader)
		case "leaderEpoch", "LeaderEpoch":
			b, ok = cutChange(b, cutInt[int32], &e.PreviousLeaderEpoch, &e.LeaderEpoch)
		case "partitionEpoch", "PartitionEpoch", "zkVersion", "ZkVersion":
			b, ok = cutChange(b, cutInt[int32], &e.PreviousPartitionEpoch, &e.PartitionEpoch)
		case "replicas":
			b, ok = cutChange(b, p.cutBrokers, &e.PreviousReplicas, &e.Replicas)
		case "isr", "ISR", "isrWithBrokerEpoch":
			b, ok = cutChange(b, p.cutBrokers, &e.PreviousISR, &e.ISR)
		case "elr", "eligibleLeaderReplicas":
			b, ok = cutChange(b, p.cutBrokers, &e.PreviousELR, &e.ELR)
		case "lastKnownElr", "lastKnownELR":
			b, ok = cutChange(b, p.cutBrokers, &e.PreviousLastKnownELR, &e.LastKnownELR)
		case "addingReplicas":
			b, ok = cutChange(b, p.cutBrokers, &p.previousAdding, &e.Adding)
		case "removingReplicas":
			b, ok = cutChange(b, p.cutBrokers, new([]int32), &e.Removing)
		case "leaderRecoveryState", "LeaderRecoveryState":
			b, ok = cutChange(b, cutRecovering, new(bool), &e.Recovering)
		}
	}
	return false
}

// cutChange reads "current" or "previous -> current".
func cutChange[T any](b []byte, cut func([]byte) (T, []byte, bool), previous, current *T) (rest []byte, ok bool) {
	*current, rest, ok = cut(b)
	if after := skipSpace(rest); ok && hasPrefix(after, "->") {
		*previous = *current
		*current, rest, ok = cut(skipSpace(after[2:]))
	}
	return rest, ok
}

func cutRecovering(b []byte) (recovering bool, rest []byte, ok bool) {
	word, rest := cutWord(b)
	return string(word) == "RECOVERING" || string(word) == "1", rest, len(word) > 0
}

// readRegistration reads a complete state.
func (p *Parser) readRegistration(b []byte) bool {
	e := &p.event
	return p.readState(b) && e.Leader != Unknown && e.LeaderEpoch != Unknown && e.ISR != nil &&
		(hasSuffix(trim(b), ")") || hasSuffix(b, ").") || contains(b, ") "))
}

// readElection reads the result of an election in ZooKeeper mode. Only the
// recovery state, which Kafka 3.2 added, marks the election as unclean.
func (p *Parser) readElection(b []byte) bool {
	ok := p.readRegistration(b)
	p.event.Unclean = p.event.Recovering
	return ok
}

// readPreviousState reads a complete state into the Previous fields.
func (p *Parser) readPreviousState(b []byte) bool {
	result := p.event
	ok := p.readRegistration(b)
	result.setPrevious(&p.event)
	result.Replicas = p.event.Replicas
	p.event = result
	return ok
}

// readDiff reads a list of changes, which always ends with the partition epoch.
func (p *Parser) readDiff(b []byte) bool {
	e := &p.event
	ok := p.readState(b)
	e.Unclean = isUnclean(e, p.previousAdding)
	return ok && e.PreviousPartitionEpoch != Unknown
}

func (e *Event) setPrevious(old *Event) {
	e.PreviousLeader, e.PreviousLeaderEpoch, e.PreviousPartitionEpoch = old.Leader, old.LeaderEpoch, old.PartitionEpoch
	e.PreviousReplicas, e.PreviousISR = old.Replicas, old.ISR
	e.PreviousELR, e.PreviousLastKnownELR = old.ELR, old.LastKnownELR
}

// isUnclean reports whether a change is an unclean election. The change must
// set only the Previous fields and the fields that it modifies.
//
// Kafka's own label UNCLEAN is not reliable. Before 4.1, Kafka also applies it
// when one change adds a replica to the ISR, completes a reassignment and elects
// that replica. From 4.1, Kafka applies it to every change of a partition that
// is still recovering.
func isUnclean(change *Event, previousAdding []int32) bool {
	leader := change.Leader
	switch {
	case change.Recovering:
		return true
	case leader < 0 || change.PreviousISR == nil || len(change.ISR) != 1:
		return false
	case change.PreviousLeader >= 0 && change.Replicas != nil && slices.Contains(previousAdding, leader):
		return false
	}
	return !slices.Contains(change.PreviousISR, leader) && !slices.Contains(change.PreviousELR, leader)
}
