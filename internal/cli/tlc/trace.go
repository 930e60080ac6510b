package tlc

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// printViolation prints a violation with its counterexample, and returns TLC's exit code for it.
func (r *run) printViolation(p report.Property) int {
	name, kind, part, f := strings.TrimSuffix(p.Name, " ("+p.Part+")"), p.Kind, p.Part, p.Trace
	r.writeAlias(f)
	switch {
	case part == transition.PostconditionPart:
		r.errorf(codePostcondition, "Postcondition %s at %s is false.\n%s", name, location(r.outline.Postconditions[name]), p.Witness)
	case kind.Temporal():
		r.printTemporalViolation(name)
		r.errorf(codeCounterexample, "The following behavior constitutes a counter-example:\n")
		r.printStates(f)
	case part == transition.InitialPart:
		r.errorf(codeInitialProperty, "Property %s is violated by the initial state:\n%s", name, formatState(r.fields(r.view(f, 0))))
	case kind == model.Deadlock:
		r.errorf(codeDeadlock, "Deadlock reached.")
		r.printBehavior(f)
	case part == transition.ActionPart:
		r.errorf(codeActionProperty, "Action property %s is violated.", name)
		r.printBehavior(f)
	case len(f.Steps) == 0:
		r.errorf(codeInitialInvariant, "Invariant %s is violated by the initial state:\n%s", name, formatState(r.fields(r.view(f, 0))))
	default:
		r.errorf(codeInvariant, "Invariant %s is violated.", name)
		r.printBehavior(f)
	}
	o := judge.Options{TemporalAsSafety: kind.Temporal() && r.hasFiniteCounterexamples(name)}
	return int(judge.Violation(judge.Property{Kind: kind, Part: part}, o))
}

// printTemporalViolation prints the line of current TLC, which names the property, and that of
// TLC 1.7.4. Under -tool they are one message, because an editor shows each message as an error.
func (r *run) printTemporalViolation(name string) {
	prefix := "Error: "
	if r.printer.tool {
		prefix = ""
	}
	r.errorf(codeTemporalProperty, "Temporal property %s was violated.\n%sTemporal properties were violated.\n", name, prefix)
}

func (r *run) printBehavior(f *traces.File) {
	r.errorf(codeBehavior, "The behavior up to this point is:")
	r.printStates(f)
}

// printStates prints a trace until an interrupt arrives. An interrupt that has ended the search does not count.
func (r *run) printStates(f *traces.File) {
	var before []model.Field
	wasInterrupted := r.ctx.Err() != nil
	steps := r.subactions(f)
	for i := range f.States() {
		if r.cutTrace = r.cutTrace || !wasInterrupted && r.ctx.Err() != nil; r.cutTrace {
			return
		}
		action, all := "<Initial predicate>", r.fields(r.view(f, i))
		shown := all
		if i > 0 {
			action = label(steps[i-1])
		}
		if r.diffTrace {
			shown = slices.DeleteFunc(slices.Clone(all), func(now model.Field) bool {
				return slices.ContainsFunc(before, func(old model.Field) bool { return old.Name == now.Name && old.Value == now.Value })
			})
		}
		r.message(codeState, stateMessage, fmt.Sprintf("%d: %s\n%s", i+1, action, conjuncts(shown, len(all) > 1)))
		before = all
	}
	switch {
	case !r.showsLoop(f):
	case f.Loop.Stays():
		r.message(codeStuttering, stateMessage, fmt.Sprintf("%d: Stuttering", f.States()+1))
	case r.printer.tool:
		r.message(codeBackToState, stateMessage, fmt.Sprintf("%d: Back to state: %s\n", f.Loop.To+1, label(steps[len(f.Steps)])))
	default:
		r.message(codeBackToState, stateMessage, fmt.Sprintf("Back to state %d: %s\n", f.Loop.To+1, label(steps[len(f.Steps)])))
	}
}

// showsLoop reports whether the behavior is a counterexample only together with its loop.
func (r *run) showsLoop(f *traces.File) bool {
	return f.Loop != nil && !(f.Loop.Stays() && r.hasFiniteCounterexamples(f.Property.Name))
}

// fields returns the fields of an ALIAS, or else the variables in TLC's order.
func (r *run) fields(v model.View) (fields []model.Field) {
	for _, lane := range v.Lanes {
		fields = append(fields, lane.Fields...)
	}
	if r.system.Source.Alias == nil {
		r.sortVariables(fields)
	}
	return fields
}

func (r *run) sortVariables(fields []model.Field) {
	order := r.outline.Variables
	slices.SortStableFunc(fields, func(a, b model.Field) int { return slices.Index(order, a.Name) - slices.Index(order, b.Name) })
}

// formatState returns one line for each field.
func formatState(fields []model.Field) string { return conjuncts(fields, len(fields) > 1) }

func conjuncts(fields []model.Field, bullets bool) string {
	var b strings.Builder
	for _, f := range fields {
		if bullets {
			b.WriteString(`/\ `)
		}
		fmt.Fprintf(&b, "%s = %s\n", f.Name, f.Value)
	}
	return b.String()
}
