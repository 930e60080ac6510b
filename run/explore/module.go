package explore

import (
	"maps"

	"mc/run/specfile"
	"mc/traces"
)

// moduleTrace opens a TLA+ trace. Its specification becomes the engine's own spec.
func (e *Engine) moduleTrace(f *traces.File) (*Opening, error) {
	source, err := f.Source.Find()
	if err != nil {
		return nil, err
	}
	e.Own = specfile.ForModule(source.Module)
	e.Own.Config, e.Own.Library, e.Own.Without = source.Config, source.Library, f.Without
	maps.Copy(e.Own.Set, source.Set)
	if f.Property.Name != "" {
		e.Own.Check = []string{f.Property.Name}
	}
	o := &Opening{Place: Place{Spec: e.Own.Name}}
	p, err := e.at(o.Place)
	if err != nil {
		return nil, err
	}
	p.Lock()
	defer p.Unlock()
	if o.Place.Start, err = p.session.StartOf(f); err != nil {
		return nil, err
	}
	o.Steps, err = p.session.Course(f)
	o.At = len(o.Steps)
	return o, err
}
