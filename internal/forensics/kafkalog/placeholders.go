package kafkalog

import "bytes"

// A placeholder stores part of a message in the parser's event. It has one of
// two functions: token finds the end of its own text, and span receives the
// text up to the pattern's next literal.
type placeholder struct {
	token func(p *Parser, b []byte) (rest []byte, ok bool)
	span  func(p *Parser, b []byte) bool
}

var placeholders = map[string]placeholder{
	"*":   {span: func(*Parser, []byte) bool { return true }},
	"end": {token: func(_ *Parser, b []byte) ([]byte, bool) { return b, len(b) == 0 }},
	"number": {token: func(_ *Parser, b []byte) ([]byte, bool) {
		_, rest, ok := cutInt[int64](b)
		return rest, ok
	}},
	"word": {token: func(_ *Parser, b []byte) ([]byte, bool) {
		word, rest := cutWord(b)
		return rest, len(word) > 0
	}},

	"index":               number(0, func(e *Event, n int32) { e.Partition = n }),
	"leader":              number(-1, func(e *Event, n int32) { e.Leader = n }),
	"leaderEpoch":         number(-1, func(e *Event, n int32) { e.LeaderEpoch = n }),
	"previousLeaderEpoch": number(-1, func(e *Event, n int32) { e.PreviousLeaderEpoch = n }),
	"partitionEpoch":      number(-1, func(e *Event, n int32) { e.PartitionEpoch = n }),
	"broker":              number(0, func(e *Event, n int32) { e.Broker = n }),
	"self":                number(0, func(e *Event, n int32) { e.Broker, e.Node, e.Role = n, n, BrokerRole }),
	"brokerEpoch":         number(-1, func(e *Event, n int64) { e.BrokerEpoch = n }),
	"offset":              number(0, func(e *Event, n int64) { e.Offset = n }),
	"highWatermark":       number(0, func(e *Event, n int64) { e.HighWatermark = n }),
	"startOffset":         number(0, func(e *Event, n int64) { e.StartOffset = n }),
	"endOffset":           number(-1, func(e *Event, n int64) { e.EndOffset = n }),
	"lastOffset":          number(-1, func(e *Event, n int64) { e.EndOffset = n + 1 }),

	"replicas":    brokers(func(e *Event) *[]int32 { return &e.Replicas }),
	"isr":         brokers(func(e *Event) *[]int32 { return &e.ISR }),
	"previousISR": brokers(func(e *Event) *[]int32 { return &e.PreviousISR }),
	"adding":      brokers(func(e *Event) *[]int32 { return &e.Adding }),
	"removing":    brokers(func(e *Event) *[]int32 { return &e.Removing }),

	"topic":         name(cutName, func(e *Event) *string { return &e.Topic }),
	"topicSentence": name(cutWord, func(e *Event) *string { return &e.Topic }),
	"name":          name(cutName, func(e *Event) *string { return &e.Name }),
	"value":         name(cutWord, func(e *Event) *string { return &e.Value }),

	"partition":       {token: (*Parser).readPartition},
	"topicID":         {token: (*Parser).readTopicID},
	"future":          {token: (*Parser).readFuture},
	"metadataVersion": {token: (*Parser).readMetadataVersion},
	"dir":             {span: (*Parser).readDir},
	"folder":          {span: (*Parser).readFolder},
	"strayFolder":     {span: (*Parser).readStrayFolder},
	"text":            {span: (*Parser).readText},
	"resource":        {span: (*Parser).readResource},
	"state":           {span: (*Parser).readState},
	"registration":    {span: (*Parser).readRegistration},
	"election":        {span: (*Parser).readElection},
	"previousState":   {span: (*Parser).readPreviousState},
	"diff":            {span: (*Parser).readDiff},
}

func number[T int32 | int64](least T, set func(*Event, T)) placeholder {
	return placeholder{token: func(p *Parser, b []byte) ([]byte, bool) {
		n, rest, ok := cutInt[T](b)
		set(&p.event, n)
		return rest, ok && n >= least
	}}
}

func brokers(field func(*Event) *[]int32) placeholder {
	return placeholder{token: func(p *Parser, b []byte) (rest []byte, ok bool) {
		*field(&p.event), rest, ok = p.cutBrokers(b)
		return rest, ok
	}}
}

func name(cut func([]byte) (text, rest []byte), field func(*Event) *string) placeholder {
	return placeholder{token: func(p *Parser, b []byte) ([]byte, bool) {
		text, rest := cut(b)
		if len(text) == 0 || len(text) > maxTopicLength {
			return b, false
		}
		*field(&p.event) = p.intern(text)
		return rest, true
	}}
}

func (p *Parser) readPartition(b []byte) ([]byte, bool) {
	topic, partition, rest, ok := cutPartition(b)
	if ok {
		p.event.Topic, p.event.Partition = p.intern(topic), partition
	}
	return rest, ok
}

// cutOptional reads a word that may be wrapped in a Scala or Java option.
func cutOptional(b []byte) (word, rest []byte) {
	word, rest = cutWord(b)
	if hasPrefix(rest, "(") || hasPrefix(rest, "[") {
		word, rest = cutWord(rest[1:])
		rest = rest[min(1, len(rest)):]
	}
	return word, rest
}

func (p *Parser) readTopicID(b []byte) ([]byte, bool) {
	id, rest := cutOptional(b)
	switch string(id) {
	case "None", "Optional.empty", "null", "AAAAAAAAAAAAAAAAAAAAAA":
	default:
		p.event.TopicID = p.intern(id)
	}
	return rest, len(id) > 0
}

func (p *Parser) readFuture(b []byte) ([]byte, bool) {
	if rest, ok := cutLiteral(b, "future "); ok {
		p.event.Future = true
		return rest, true
	}
	return b, true
}

func (p *Parser) readMetadataVersion(b []byte) ([]byte, bool) {
	version, rest := cutOptional(b)
	p.event.Name, p.event.Value = "metadata.version", p.intern(version)
	return rest, len(version) > 0 && isDigit(version[0])
}

func (p *Parser) readDir(b []byte) bool {
	p.event.Dir = p.intern(bytes.TrimSpace(b))
	return true
}

// readFolder reads the path of a partition's folder. Kafka appends a suffix to
// the folder of a log that is not the current replica.
func (p *Parser) readFolder(b []byte) bool {
	e := &p.event
	b = bytes.TrimSpace(b)
	slash := bytes.LastIndexAny(b, `/\`)
	switch {
	case hasSuffix(b, "-future"):
		e.Future = true
	case hasSuffix(b, "-delete"), hasSuffix(b, "-stray"):
		if e.Kind == LogLoaded {
			e.Kind = Notice
		}
	case e.Topic == "":
		p.readPartition(b[slash+1:])
	}
	return p.readDir(b[:max(slash, 0)])
}

func (p *Parser) readStrayFolder(b []byte) bool { return p.readText(b) && p.readFolder(b) }

func (p *Parser) readText(b []byte) bool {
	if b = skipSpace(b); string(b) != "null" {
		p.event.Value = p.intern(b)
	}
	return true
}

// readResource reads the scope of a setting, such as "type=TOPIC, name='t'".
func (p *Parser) readResource(b []byte) bool {
	if rest, ok := cutLiteral(b, "type=TOPIC, name='"); ok {
		topic, _ := cutName(rest)
		p.event.Topic = p.intern(topic)
		return len(topic) > 0
	}
	rest, ok := cutLiteral(b, "type=BROKER, name='")
	if ok && !hasPrefix(rest, "'") {
		p.event.Broker, _, ok = cutInt[int32](rest)
	}
	return ok
}
