package logbundle

// fragment is the start of a line that a container runtime has split.
type fragment struct {
	envelope
	text []byte
}

// parsePart joins the parts of a line that a container runtime has split.
func (p *parser) parsePart(b []byte, env *envelope, stream []byte, partial bool) {
	f := &p.fragments[0]
	if string(stream) == "stderr" {
		f = &p.fragments[1]
	}
	if p.joining || !partial && (len(f.text) == 0 || f.source != env.source) {
		p.parse(b, env)
		return
	}
	if f.source != env.source {
		p.flush(f, true)
	}
	if len(f.text) == 0 {
		f.envelope = *env
	}
	room := MaxLine - len(f.text)
	if len(b) > room && !f.cut {
		f.cut = true
		p.file.Cut++
	}
	f.text = append(f.text, b[:min(len(b), room)]...)
	if !partial {
		p.flush(f, env.unterminated)
	}
}

func (p *parser) flush(f *fragment, unterminated bool) {
	if len(f.text) > 0 {
		p.joining, f.unterminated = true, unterminated
		p.parse(f.text, &f.envelope)
		p.joining, f.text = false, f.text[:0]
	}
}

// finish parses the lines whose last part is missing.
func (p *parser) finish() {
	for i := range p.fragments {
		p.flush(&p.fragments[i], true)
	}
}
