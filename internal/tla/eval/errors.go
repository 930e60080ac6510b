package eval

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"mc/internal/tla/ir"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// ErrCancelled is the error of an evaluation that was interrupted.
var ErrCancelled = errors.New("the evaluation was cancelled")

// errGaveUp ends an attempt that takes too long or would issue a warning.
var errGaveUp = errors.New("the attempt was abandoned")

// Generated code reports errors by panicking with a *value.Error or one of these types.
type (
	// fault is an error at Machine.current.
	fault struct{ diagnostic *source.Diagnostic }
	// abort is an error that needs no further context.
	abort struct{ err error }
)

// maxCallNotes limits the callers that an error lists.
const maxCallNotes = 8

func (m *Machine) errorAt(n *node, class source.Class, format string, args ...any) fault {
	m.current = n
	return fault{source.Errorf(class, source.Span{}, format, args...)}
}

func (m *Machine) failDomain(n *node, key value.Value) {
	panic(m.errorAt(n, source.Evaluation, "%s is outside the domain of the function", m.heap.Key(key)))
}

// variableName returns a variable as the formula that is running would write it.
func (m *Machine) variableName(index int) string {
	name := "a field"
	if all := slices.Concat(m.program.spec.Variables, m.program.spec.Abstract); index%m.program.width < len(all) {
		name = all[index%m.program.width].Name
	}
	if bank := index / m.program.width; bank >= bankCount {
		name += " in the intermediate state of a composition"
	} else if bank > m.unit.role.bank() {
		name += "'"
	}
	return name
}

func (m *Machine) failUnassigned(n *node) {
	name := m.variableName(n.index)
	failure := m.errorAt(n, source.Evaluation, "%s is used before it has a value", name)
	failure.diagnostic.Remedy = fmt.Sprintf(`put a conjunct of the form %s = e or %[1]s \in S before this expression`, name)
	m.suggestParentheses(failure.diagnostic, n.index)
	panic(failure)
}

func (m *Machine) failIncomplete() {
	var missing []string
	for i, v := range m.next {
		if v == value.None {
			missing = append(missing, m.variableName(m.program.width+i))
		}
	}
	subject, remedy := "the initial predicate", `add a conjunct of the form x = e or x \in S for each variable`
	if m.step.node.op == opStep {
		subject, remedy = "the action "+m.program.actions[m.step.action].Name, "assign each variable, or list it in UNCHANGED"
	}
	failure := m.errorAt(m.step.node, source.Evaluation, "%s gives no value to %s", subject, strings.Join(missing, ", "))
	failure.diagnostic.Remedy, failure.diagnostic.Cause = remedy, transition.IncompleteState
	m.suggestParentheses(failure.diagnostic, m.program.width+slices.Index(m.next, value.None))
	for i, v := range m.next {
		if v == value.None && m.step.node.op == opStep {
			own := m.program.actions[m.step.action].Name
			if others := slices.DeleteFunc(m.program.actionsWithout(i), func(name string) bool { return name == own }); len(others) > 0 {
				failure.diagnostic.WithNote(source.Span{}, "%s also gets no value in %s", m.variableName(m.program.width+i), strings.Join(others, ", "))
			}
		}
	}
	panic(failure)
}

// warn reports a warning once for each place in the source.
func (m *Machine) warn(n *node, message func() string) {
	p := m.program
	if _, seen := p.warned.Load(n.scope.expr); m == p.folder || m.silent && !seen { // A search may never evaluate the expression.
		panic(abort{errGaveUp})
	}
	if _, seen := p.warned.LoadOrStore(n.scope.expr, true); !seen && p.options.Warn != nil {
		p.options.Warn(n.scope.expr.Span, message())
	}
}

// ShareWarnings makes p and a Program of the same model warn only once about each expression.
func (p *Program) ShareWarnings(other *Program) { p.warned = other.warned }

// memoryError is a diagnostic that also unwraps to the *value.Error of a full table, and to transition.ErrMemory.
type memoryError struct {
	*source.Diagnostic
	cause *value.Error
}

func (e memoryError) Unwrap() []error { return []error{e.Diagnostic, e.cause, transition.ErrMemory} }

// asError converts a recovered panic of the evaluator. It repeats any other panic.
func asError(recovered any) error {
	switch r := recovered.(type) {
	case abort:
		return r.err
	case fault:
		return r.diagnostic
	case *value.Error:
		return ValueError(source.Span{}, r)
	}
	panic(recovered)
}

// ValueError returns the error for an operation of package value that failed at a span.
func ValueError(at source.Span, cause *value.Error) error {
	d := &source.Diagnostic{Class: source.Limit, Span: at, Message: cause.Message, WrongType: cause.WrongType, Overflow: cause.Overflow}
	switch cause.Class {
	case value.Evaluation:
		d.Class = source.Evaluation
	case value.Assertion:
		d.Class = source.Assertion
	case value.Unsupported:
		d.Class = source.Unsupported
	case value.Forbidden:
		d.Class, d.Needs = source.Unsupported, transition.NeedsExec
	case value.Memory:
		return memoryError{d, cause}
	}
	return d
}

// locate adds the position of m.current to d, and in plain code the bound values and callers.
func (m *Machine) locate(d *source.Diagnostic) {
	s := m.current.scope
	d.Span = s.expr.Span
	if d.Class == source.Evaluation && s.expr.Op == ir.Builtin && rejectsOperands(s.expr.Text, d.WrongType) {
		d.Cause = transition.StandardOperator
	}
	if m.unit.generator != nil && d.Class != source.Limit {
		for _, b := range m.boundValues(m.unit, s) {
			d.WithNote(source.Span{}, "%s = %s", b.Name, m.heap.Brief(b.Value))
		}
	}
	for ; s.inLibrary(); s.calls = s.calls.caller { // The user cannot open a built-in module.
		d.Span = s.calls.call.Span
	}
	for c, count := s.calls, 0; m.unit.generator != nil && c != nil && count < maxCallNotes; c, count = c.caller, count+1 {
		d.WithNote(c.call.Span, "in %s", c.call.Def.Name)
	}
}

// rejectsOperands reports whether TLC's own version of a native operator would detect an
// error. TLC checks the operand types of arithmetic before it calls the operator.
func rejectsOperands(native string, wrongType bool) bool {
	switch module, _, _ := strings.Cut(native, "!"); module {
	case "Naturals", "Integers":
		return isComparison(native) || !wrongType
	case "Sequences", "FiniteSets", "Bags":
		return true
	}
	return false
}

// diagnose repeats a failed evaluation with plain code, to get a precise error.
func (m *Machine) diagnose(err error, f *Formula, entry func(*unit) testCode, s, t State) error {
	if d, ok := err.(*source.Diagnostic); !ok || d.Class == source.Limit || m.unit.generator != nil {
		return err
	}
	u, compileErr := f.plain()
	if compileErr != nil {
		return err
	}
	defer m.mute()()
	m.yield = func(int, State) bool { return true }
	_, precise := m.execute(u, entry(u), s, t)
	return cmp.Or(precise, err)
}

// mute turns Print, writes and commands off until the result is called. That call also undoes the random choices.
func (m *Machine) mute() (restore func()) {
	output, quiet, random := m.heap.Output, m.quiet, m.random
	m.heap.Output, m.quiet = nil, true
	return func() { m.heap.Output, m.quiet, m.random = output, quiet, random }
}

// checkpoint returns a function that repairs m after an evaluation from this point has failed.
func (m *Machine) checkpoint() (restore func()) {
	saved, vars, base := m.registers, slices.Clone(m.vars), m.heap.Begin()
	return func() {
		m.registers, m.pinned = saved, 0
		copy(m.vars, vars)
		m.heap.Drop(base)
		m.retract()
	}
}

// attempt returns the stable result of code, or None if code fails or exceeds the
// given work. It can be called in the middle of another evaluation.
func (m *Machine) attempt(code valueCode, work int64) value.Value {
	defer m.mute()()
	return m.try(code, work)
}

// try is like attempt, but the effects of code take place.
func (m *Machine) try(code valueCode, work int64) (v value.Value) {
	restore := m.checkpoint()
	m.giveUpAt = m.work + work
	m.pollAt = min(m.pollAt, m.giveUpAt)
	defer func() {
		m.giveUpAt = math.MaxInt64
		if r := recover(); r != nil && asError(r) != nil {
			restore()
		}
	}()
	return m.heap.Keep(code(m))
}
