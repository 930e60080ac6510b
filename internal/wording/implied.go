package wording

// Implied is a switch that corrects the meaning of one value of a constant. A user who writes that
// value turns the switch on. Its default is off, so that the files of earlier releases keep their meaning.
type Implied struct{ Constant, Value, Switch string }

// ImpliedSwitches returns the switches that the values in set imply.
func ImpliedSwitches(model string, set map[string]string) (switches []string) {
	for _, v := range vocabularies(model) {
		for _, implied := range v.Implied {
			if set[implied.Constant] == implied.Value {
				switches = append(switches, implied.Switch)
			}
		}
	}
	return switches
}

// AddImplied gives a value to each switch that written implies and set lacks.
func AddImplied(model string, written, set map[string]string, value string) {
	for _, name := range ImpliedSwitches(model, written) {
		if set[name] == "" {
			set[name] = value
		}
	}
}
