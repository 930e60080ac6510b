package kafkalog

// IsMetadataDump reports whether text contains output of kafka-dump-log for the
// metadata log. The first line of a dump is not always enough to tell.
func IsMetadataDump(head []byte) bool {
	head = trim(head)
	return hasPrefix(head, "Dumping ") && (contains(head, MetadataTopic) || contains(head, ".checkpoint")) ||
		hasPrefix(head, "Snapshot end offset:") ||
		hasPrefix(head, "baseOffset:") && contains(head, "isTransactional: false isControl: true") ||
		contains(head, "payload:") && contains(head, `_RECORD"`)
}
