package kafkalog

// Parser matches log messages against the templates. The zero value is ready to
// use. A Parser is not safe for concurrent use.
type Parser struct {
	interner
	event          Event
	context        logContext
	previousAdding []int32
}

// Parse reads one message, which is the text after a line's time and level. For
// ASCII text it allocates only names and lists that it has not seen. The next
// call overwrites the returned event.
func (p *Parser) Parse(message []byte) *Event {
	text := trimSuffixes(p.context.read(trim(message)))
	if string(p.context.component) == "Partition" {
		// Before 2.6, a new leader's message starts with the partition's name.
		if _, rest := cutName(text); hasPrefix(rest, " starts at ") {
			text = rest[1:]
		}
	}
	nearMiss := false
	if len(text) >= 4 {
		for _, pat := range patterns()[bucket(text)] {
			rest, ok := cutLiteral(text, pat.prefix)
			if !ok || pat.component != "" && pat.component != string(p.context.component) {
				continue
			}
			p.reset(pat.template.Kind)
			matched, ok := pat.match(p, rest)
			if ok {
				p.event.Template = pat.template
				p.complete()
				return &p.event
			}
			nearMiss = nearMiss || matched >= nearMissLength && canShowLoss(pat.template.Kind)
		}
	}
	p.reset(None)
	if nearMiss || p.resemblesEvidence(text) {
		p.event.Kind = Unrecognized
		p.complete()
		p.findSubject(text)
	}
	return &p.event
}

func (p *Parser) reset(kind Kind) {
	p.event = emptyEvent
	p.event.Kind, p.event.Node, p.event.Role = kind, p.context.node, p.context.role
}

// complete adds the values that the context or the event's kind implies.
func (p *Parser) complete() {
	e, c := &p.event, &p.context
	e.Future = e.Future || c.future
	if c.partition != nil {
		if e.Topic == "" {
			p.readPartition(c.partition)
		}
		if i := index(c.partition, "dir="); i >= 0 {
			p.readDir(c.partition[i+len("dir="):])
		}
	}
	if e.Leader == Unknown {
		e.Leader = c.leader
	}
	switch e.Kind {
	case BecomeLeader:
		e.Leader = e.Node
	case ControllerElected:
		e.Broker = e.Node
	case UncleanElection:
		e.Unclean = true
	case FeatureChanged:
		if e.Value == "" {
			e.Value = "0" // Kafka removes a feature when its level becomes 0.
		}
	case LogReset:
		// Before 3.6, the fetcher logs the reset even when it keeps the log.
		if e.EndOffset >= e.Offset {
			e.Kind = Notice
		}
	}
}
