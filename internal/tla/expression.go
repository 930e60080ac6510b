package tla

// This file evaluates the expressions that a user types.

import (
	"regexp"
	"slices"
	"strings"

	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/source"
	"mc/internal/tla/syntax"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// scope implements transition.Scope.
type scope struct {
	w         *worker
	names     resolve.Scope
	readFiles bool
}

func (w *worker) newScope(readFiles bool) transition.Scope { return &scope{w, w.spec.scope, readFiles} }

func (s *scope) Define(origin, text string) (bool, error) {
	file := source.NewFile(origin, []byte(text))
	if !syntax.StartsWithDefinition(file) {
		return false, nil
	}
	names, err := s.names.Define(file)
	if err == nil {
		s.names = names
	}
	return true, publicError(err)
}

func (s *scope) Compile(origin, text string) (*transition.Expression, error) {
	e, err := s.names.Expression(source.NewFile(origin, []byte(text)))
	if err != nil {
		return nil, publicError(err)
	}
	if e.Level == ir.TemporalLevel {
		return nil, publicError(source.Errorf(source.Semantic, e.Span, "a temporal formula has no value in a single state or step").
			WithRemedy("define the formula in the module, and list it under PROPERTY"))
	}
	if err := refuseEffects(e, s.readFiles); err != nil {
		return nil, publicError(err)
	}
	if err := refuseUnsetConstants(e); err != nil {
		return nil, publicError(err)
	}
	if s.w.spec.options.DefinitionsOnly { // Otherwise the expression could change the states.
		s.w.spec.mentions.include(e)
	}
	code, err := s.w.spec.program.Formula(e)
	if err != nil {
		return nil, publicError(err)
	}
	x := &transition.Expression{States: int(e.Level)}
	if effects, _ := effectsOf(code); effects&(effect.Position|effect.Progress) != 0 {
		x.Follow = s.w.follow
	}
	x.Value = func(state, next transition.Ptr) (string, error) {
		defer func() { s.w.context().Status.Live = false }()
		v, err := s.w.machine(0).Value(code, s.w.optionalState(state), s.w.optionalState(next))
		if err != nil {
			return "", publicError(err)
		}
		return s.w.heap().Show(v, transition.MaxShown), nil
	}
	x.Assign = func(state, next, target transition.Ptr, variable int) error {
		v, err := s.w.machine(0).Value(code, s.w.optionalState(state), s.w.optionalState(next))
		if err == nil {
			err = value.Catch(func() { s.w.state(target)[variable] = s.w.heap().Intern(v) })
		}
		return publicError(err)
	}
	return x, nil
}

// follow makes the operators that observe a search describe the last state of a trace.
func (w *worker) follow(trace []transition.State) {
	last, n := len(trace)-1, uint64(len(trace))
	status := transition.Status{Live: true, Level: len(trace), Action: -1, Predecessors: func() []transition.State { return trace[:last] },
		Generated: n, Initial: 1, Distinct: n, Diameter: n, Traces: 1}
	if history := w.spec.runtime.History; history != nil { // Evaluating the step again could give another result.
		status.Action = history.Locate(trace[last]).Action
	} else if last > 0 {
		quiet := &worker{spec: w.spec, stop: w.stop, muted: true}
		_ = quiet.machine(0).Next(w.state(trace[last-1].Ptr()), func(action int, next eval.State) bool {
			if slices.Equal(next, w.state(trace[last].Ptr())) {
				status.Action = action
			}
			return status.Action < 0
		})
	}
	w.context().Status = status
}

// refuseUnsetConstants returns an error if e uses a constant that Options.DefinitionsOnly left without a value.
func refuseUnsetConstants(e *ir.Expr) (err error) {
	ir.Walk(e, func(x *ir.Expr) bool {
		if x.Op == ir.Unsupported && len(x.Fields) > 0 && err == nil {
			err = source.Errorf(source.Configuration, x.Span, "the constant %s has no value", x.Fields[0]).WithRemedy("give it a value in the configuration, or set it on the command line")
		}
		return err == nil
	})
	return err
}

func (w *worker) optionalState(s transition.Ptr) eval.State {
	if s == nil {
		return nil
	}
	return w.state(s)
}

// An access is what a built-in operator does outside the model.
type access int

const (
	noAccess access = iota
	readAccess
	writeAccess // also runs a command, or changes a register of TLC
)

// accessOf classifies an expression by its own operator. An operator of an
// input/output module counts as writing unless it is known to be harmless.
func accessOf(e *ir.Expr) (name string, a access) {
	var module string
	switch {
	case e.Op == ir.Builtin:
		module, name, _ = strings.Cut(e.Text, "!")
	case e.Op == ir.Call && e.Def.Library && !e.Def.Local:
		module, name = e.Def.Module, e.Def.Name[strings.LastIndex(e.Def.Name, "!")+1:]
	}
	switch name {
	case "ToJson", "ToJsonArray", "ToJsonObject", "atoi", "zeroPadN":
		return name, noAccess
	case "JsonDeserialize", "ndJsonDeserialize", "IODeserialize", "Deserialize", "IOEnv", "CSVRead", "CSVRecords":
		return name, readAccess
	}
	if slices.Contains([]string{"IOUtils", "Json", "CSV"}, module) || writingName.MatchString(name) {
		return name, writeAccess
	}
	return name, noAccess
}

var writingName = regexp.MustCompile(`Serialize|Write|Exec|^TLCSet$|^TLCGetAndSet$`)

// refuseEffects returns an error if e could write or run anything. Unless readFiles is set,
// only a definition without parameters may read a file, so the user does not choose the path.
func refuseEffects(e *ir.Expr, readFiles bool) (err error) {
	refuse := func(refused access, message string) {
		ir.Walk(e, func(x *ir.Expr) bool {
			if name, a := accessOf(x); a == refused && err == nil {
				err = source.Errorf(source.Unsupported, e.Span, message, name)
			}
			return err == nil && (refused == writeAccess || x.Op != ir.Call || x.Def.Local || len(x.Def.Params) > 0)
		})
	}
	if refuse(writeAccess, "an expression cannot use %s, which has an effect outside the model"); !readFiles {
		refuse(readAccess, "this expression cannot use %s, which reads files or the environment")
	}
	return err
}
