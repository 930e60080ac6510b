package kafkalog

import "slices"

const (
	// maxInterned is the approximate size in bytes at which an interner empties
	// its tables.
	maxInterned = 16 << 20
	// maxReplicas bounds the length of a list of brokers.
	maxReplicas = 1024
)

// An interner returns shared copies of repeated strings and broker lists.
type interner struct {
	strings map[string]string
	lists   map[string][]int32
	size    int
	scratch []int32
}

func (t *interner) reserve(n int) {
	const entryOverhead = 64
	if t.strings == nil || t.size > maxInterned {
		t.strings, t.lists, t.size = map[string]string{}, map[string][]int32{}, 0
	}
	t.size += n + entryOverhead
}

func (t *interner) intern(b []byte) string {
	s, ok := t.strings[string(b)]
	if !ok {
		t.reserve(len(b))
		s = string(b)
		t.strings[s] = s
	}
	return s
}

// cutBrokers reads a list in one of the forms "1,2", "[1, 2]", "List(1, 2)" and
// "List(BrokerState(brokerId=1, brokerEpoch=7))". The list "null" is nil.
func (t *interner) cutBrokers(b []byte) (list []int32, rest []byte, ok bool) {
	rest, closer := b, ""
	switch word, after := cutLetters(b); {
	case string(word) == "null":
		return nil, after, true
	case hasPrefix(after, "["):
		rest, closer = after[1:], "]"
	case hasPrefix(after, "("):
		rest, closer = after[1:], ")"
	}
	t.scratch = t.scratch[:0]
	for next := rest; ; next = skipSpace(rest[1:]) {
		item := trimPrefix(next, "BrokerState(brokerId=")
		id, after, ok := cutInt[int32](item)
		if !ok {
			break
		}
		if len(t.scratch) == maxReplicas {
			return nil, b, false
		}
		if len(item) < len(next) {
			after = after[index(after, ")")+1:]
		}
		t.scratch, rest = append(t.scratch, id), after
		if !hasPrefix(rest, ",") {
			break
		}
	}
	if !hasPrefix(rest, closer) {
		return nil, b, false
	}
	rest = rest[len(closer):]
	if len(t.scratch) == 0 {
		return []int32{}, rest, true
	}
	text := b[:len(b)-len(rest)]
	if list, ok = t.lists[string(text)]; !ok {
		t.reserve(len(text) + 4*len(t.scratch))
		list = slices.Clip(slices.Clone(t.scratch))
		t.lists[string(text)] = list
	}
	return list, rest, true
}
