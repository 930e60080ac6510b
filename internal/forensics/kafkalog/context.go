package kafkalog

import "bytes"

// logContext holds what the bracketed prefixes of a message say, as in
// "[Partition t-0 broker=1] ".
type logContext struct {
	component []byte // the first word of the last prefix
	partition []byte // the text that starts with the partition's name
	node      int32
	leader    int32
	role      Role
	future    bool
}

// read consumes the prefixes and returns the rest of the message.
func (c *logContext) read(b []byte) []byte {
	*c = logContext{node: Unknown, leader: Unknown}
	if hasPrefix(b, "Partition [") { // Before 1.0, as in "Partition [t,0] on broker 1: ".
		if end := index(b, ": "); end > 0 && contains(b[:end], "] on broker ") {
			c.component, c.partition = b[:len("Partition")], b[len("Partition "):end]
			c.readNode(b[index(b, "]"):end], BrokerRole)
			return skipSpace(b[end+1:])
		}
	}
	for hasPrefix(b, "[") {
		end := closingBracket(b)
		if end < 0 {
			break
		}
		c.readPrefix(b[1:end])
		b = skipSpace(trimPrefix(trimPrefix(b[end+1:], ":"), ","))
	}
	return b
}

// closingBracket allows for balanced brackets in a path or a thread name.
func closingBracket(b []byte) int {
	end := bytes.IndexByte(b, ']')
	if end < 0 || bytes.IndexByte(b[1:end], '[') < 0 {
		return end
	}
	depth := 0
	for i, c := range b {
		if c == '[' {
			depth++
		} else if c == ']' {
			if depth--; depth == 0 {
				return i
			}
		}
	}
	return -1
}

func (c *logContext) readPrefix(b []byte) {
	c.component, b = cutLetters(b)
	switch string(c.component) {
	case "Partition":
		c.partition = skipSpace(b)
		_, b = cutName(c.partition)
		c.readNode(b, BrokerRole)
	case "LeaderEpochCache":
		c.partition = skipSpace(b)
	case "ReplicaFetcher":
		if rest, ok := cutLiteral(c.readNode(b, BrokerRole), ", leaderId="); ok {
			c.leader, _, _ = cutInt[int32](rest)
		}
	case "ReplicaAlterLogDirsThread":
		c.future = true
	case "Broker", "BrokerServer", "KafkaServer", "BrokerLifecycleManager", "BrokerMetadataPublisher",
		"BrokerMetadataListener", "ReplicaManager", "ReplicaFetcherManager", "ReplicaAlterLogDirsManager",
		"GroupCoordinator", "GroupMetadataManager", "TransactionCoordinator", "ShareCoordinator":
		c.readNode(b, BrokerRole)
	case "Controller", "QuorumController", "ControllerServer", "ControllerApis", "ControllerRegistrationManager",
		"PartitionStateMachine", "ReplicaStateMachine", "RequestSendThread":
		c.readNode(b, ControllerRole)
	case "KafkaRaftServer", "SharedServer", "RaftManager", "MetadataLoader", "SocketServer", "SnapshotGenerator",
		"SnapshotEmitter", "DynamicConfigPublisher", "NodeToControllerChannelManager", "BrokerToControllerChannelManager":
		c.readNode(b, AnyRole)
	default:
		if rest, ok := cutLiteral(b, " partition="); ok {
			c.partition = rest
		}
	}
}

// readNode takes the first number as the node id and returns the text after it.
// A number that is part of a name, as in a thread's name, is not an id.
func (c *logContext) readNode(b []byte, role Role) []byte {
	i := 0
	for i < len(b) && !isDigit(b[i]) {
		i++
	}
	id, rest, ok := cutInt[int32](b[i:])
	if ok && i > 0 && (b[i-1] == '=' || isSpace(b[i-1])) {
		c.node, c.role = id, role
	}
	return rest
}

// trimSuffixes removes the " (logger)" and " [thread]" that layouts append.
func trimSuffixes(b []byte) []byte {
	for range 2 {
		open := -1
		if hasSuffix(b, ")") {
			open = bytes.LastIndexByte(b, '(')
		} else if hasSuffix(b, "]") {
			open = bytes.LastIndexByte(b, '[')
		}
		if open < 1 || !isSpace(b[open-1]) || !isLetter(b[open+1]) || contains(b[open:], " ") || contains(b[open:], "=") || string(b[open:]) == "[hidden]" {
			break
		}
		b = bytes.TrimSpace(b[:open])
	}
	return b
}
