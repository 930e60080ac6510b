package tla

// This file evaluates the ALIAS, and warns about the effects that it cannot have.

import (
	"strconv"
	"strings"

	"mc/internal/tla/effect"
	"mc/internal/tla/ir"
	"mc/model"
	"mc/model/transition"
)

func (w *worker) addAlias(out *transition.Source) {
	out.Alias = func(s, next transition.Ptr) model.View { return w.describeAlias(s, next, effect.Alias{}) }
	if effects, _ := effectsOf(w.spec.alias); effects&effect.Write != 0 {
		out.WriteAlias = func(s, next transition.Ptr, level int) model.View {
			return w.describeAlias(s, next, effect.Alias{Writes: true, Level: level})
		}
	}
}

// describeAlias shows the fields of the ALIAS record. A faulty alias must not hide a
// counterexample, so the view then has the variables and the error.
func (w *worker) describeAlias(s, next transition.Ptr, use effect.Alias) model.View {
	w.context().Alias = &use
	defer func() { w.context().Alias = nil }()
	h, problem := w.heap(), ""
	record, err := w.machine(0).Value(w.spec.alias, w.state(s), w.state(next))
	switch {
	case err != nil:
		problem = firstLine(err)
	case !h.IsRecord(record):
		problem = "the ALIAS " + w.spec.resolved.Alias.Name + " is not a record"
	default:
		var fields []model.Field
		for _, name := range h.Elements(h.Domain(record)) {
			fields = append(fields, w.field(h.Text(name), h.Apply(record, name)))
		}
		return viewOf(fields)
	}
	return viewOf(append(w.variables(s), model.Field{Name: "ALIAS_error", Value: strconv.Quote(problem), Kind: model.TLAValue}))
}

// warnAboutAlias reports those effects of the ALIAS that will not take place.
func (s *Spec) warnAboutAlias(effects effect.Set) {
	warn := func(skipped effect.Set, problem, remedy string) {
		if alias := s.resolved.Alias; effects&skipped != 0 {
			message := problem + " (" + operatorWith(alias.Expr, skipped) + "); " + remedy
			s.resolved.Warnings = append(s.resolved.Warnings, ir.Warning{Span: alias.Span, Message: message})
		}
	}
	if !s.options.LikeTLC {
		warn(effect.Write, "this command does not write the files of an ALIAS", "use mc tlc, or a POSTCONDITION with CounterExample")
	}
	warn(effect.Run, "an ALIAS does not run commands", "use a POSTCONDITION with CounterExample instead")
}

// operatorWith returns the name and the location of the first operator of a standard module that gives e some effects.
func operatorWith(e *ir.Expr, effects effect.Set) (operator string) {
	ir.Walk(e, func(e *ir.Expr) bool {
		switch _, native, _ := strings.Cut(e.Text, "!"); {
		case operator != "":
		case e.Op == ir.Call && e.Def.Library && reaches(e.Def.Body, effects):
			operator = e.Def.Name + " at " + location(e.Span)
		case isNativeWith(e, effects):
			operator = native + " at " + location(e.Span)
		}
		return operator == ""
	})
	return operator
}

// reaches reports whether e or a definition that it calls has a native operator with one of the effects.
func reaches(e *ir.Expr, effects effect.Set) (found bool) {
	ir.Walk(e, func(e *ir.Expr) bool {
		found = found || isNativeWith(e, effects)
		return !found
	})
	return found
}

func isNativeWith(e *ir.Expr, effects effect.Set) bool {
	op, _ := effect.Lookup(e.Text)
	return e.Op == ir.Builtin && op.Effects&effects != 0
}
