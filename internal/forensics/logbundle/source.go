package logbundle

import "fmt"

// source is the state of one writer of a file.
type source struct {
	timeline
	level  Level // of the last entry
	layout layout
	// stamped is true if the last entry with a layout also had a collector's
	// timestamp. A timestamp alone then does not start an entry.
	stamped bool
}

// name returns the envelope's source, extended by the name from an inner layer.
func (p *parser) name(env *envelope, inner []byte) string {
	if len(inner) == 0 {
		return env.source
	}
	p.scratch = append(p.scratch[:0], env.source...)
	if env.source != "" {
		p.scratch = append(p.scratch, ' ')
	}
	p.scratch = append(p.scratch, inner[:min(len(inner), maxPrefix)]...)
	name, ok := p.names[string(p.scratch)]
	if !ok {
		if p.names == nil || len(p.names) >= MaxSources {
			p.names = map[string]string{}
		}
		name = string(p.scratch)
		p.names[name] = name
	}
	return name
}

// noSource is the state of a source before its first entry. It never changes.
var noSource source

// lookup returns the state of the envelope's source for reading.
func (p *parser) lookup(env *envelope) *source {
	if env.source == "" {
		return &p.unnamed
	}
	if s := p.sources[env.source]; s != nil {
		return s
	}
	return &noSource
}

var errSources = fmt.Errorf("the file has entries of more than %d processes; export each node's log separately", MaxSources)

// source returns the state of the envelope's source for updating.
func (p *parser) source(env *envelope) *source {
	s := p.lookup(env)
	if s != &noSource {
		return s
	}
	if p.sources == nil {
		p.sources = map[string]*source{}
	}
	if s = new(source); len(p.sources) < MaxSources {
		p.sources[env.source] = s
	} else {
		p.file.Err = errSources
	}
	return s
}
