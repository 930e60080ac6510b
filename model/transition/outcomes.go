package transition

import (
	"strings"

	"mc/internal/base/tlatext"
)

// Outcomes returns those of the given steps whose action has the text action, such as "Fetch(b1,
// 2)". A replay uses it to follow the steps of a trace in a changed model.
func (sys *System) Outcomes(steps []Transition, action string) (outcomes []Transition) {
	for _, t := range steps {
		if text := sys.Text(t.Action); text == action || sys.Source != nil && SameAction(text, action) || sys.HadLabel(t.Action, action) {
			outcomes = append(outcomes, t)
		}
	}
	return outcomes
}

// SameAction reports whether two labels of TLA+ actions, such as "Send({a, b})", have the same name
// and equal arguments. It compares the arguments as values, because two configurations can print
// the elements of a set in different orders.
func SameAction(a, b string) bool {
	nameA, argsA, _ := strings.Cut(strings.TrimSuffix(a, ")"), "(")
	nameB, argsB, _ := strings.Cut(strings.TrimSuffix(b, ")"), "(")
	return nameA == nameB && tlatext.Equal("<<"+argsA+">>", "<<"+argsB+">>")
}
