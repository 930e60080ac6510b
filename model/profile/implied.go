package profile

// Implied is a switch that corrects the meaning of one value of a constant. A user who writes that
// value turns the switch on. Its default is off, so that the files of earlier releases keep their meaning.
type Implied struct{ Constant, Value, Switch string }

// ImpliedSwitches returns the switches that the values in set imply.
func (p *Profile) ImpliedSwitches(set map[string]string) (switches []string) {
	for _, implied := range p.Implied {
		if set[implied.Constant] == implied.Value {
			switches = append(switches, implied.Switch)
		}
	}
	return switches
}

// AddImplied gives a value to each switch that written implies and set lacks.
func (p *Profile) AddImplied(written, set map[string]string, value string) {
	for _, name := range p.ImpliedSwitches(written) {
		if set[name] == "" {
			set[name] = value
		}
	}
}

// FormerDefaults returns the result of AddedSwitches, or nil if the model has no such function.
func (p *Profile) FormerDefaults(stored map[string]string) map[string]string {
	if p.AddedSwitches == nil {
		return nil
	}
	return p.AddedSwitches(stored)
}
