package pluscal

import "slices"

// algorithm is the syntax tree of an algorithm.
type algorithm struct {
	name       string
	pos        Pos
	version    string // the option of that name
	fair       bool   // --fair algorithm
	fairBody   bool   // "fair" precedes the main body
	globals    []*variable
	defs       expr
	procedures []*unit
	// processes is empty in a uniprocess algorithm, and main is nil in any other.
	processes []*unit
	main      *unit

	gotos       map[string]bool // the targets of goto statements
	usesDefault bool            // some variable has no initial value
}

// before15 reports whether the algorithm asks for a version of PlusCal older than 1.5.
func (a *algorithm) before15() bool { return len(a.version) == 3 && a.version < "1.5" }

// variable is the declaration of a variable or of a procedure's parameter.
type variable struct {
	name  string
	pos   Pos
	in    bool // declared with \in rather than =
	value expr
}

type fairness uint8

const (
	unfair fairness = iota
	weak
	strong
)

// unit is a procedure, a process, or the body of a uniprocess algorithm.
type unit struct {
	name   string
	pos    Pos
	params []*variable
	locals []*variable
	body   block

	isProcedure bool
	fairness    fairness
	isSet       bool // the unit is a set of processes
	id          expr // the process's identifier, or the set of identifiers

	plus, minus []string // labels with the modifiers + and -
	calls       []string // procedures that the unit calls
	actions     []*step  // the result of lowering
}

func (u *unit) addCall(name string) {
	if !slices.Contains(u.calls, name) {
		u.calls = append(u.calls, name)
	}
}

// units returns the procedures, followed by the processes or the main body.
func (a *algorithm) units() []*unit {
	all := append(append([]*unit{}, a.procedures...), a.processes...)
	if a.main != nil {
		all = append(all, a.main)
	}
	return all
}

// block is a sequence of statements. The parser puts them all in stmts.
// splitSteps then moves everything from the first label onwards to steps.
type block struct {
	stmts []*stmt
	steps []*step
}

// step is a label with the statements up to the next label of the same block.
type step struct {
	label string
	at    Place
	stmts []*stmt
}

type stmtKind uint8

const (
	assignStmt stmtKind = iota
	ifStmt
	eitherStmt
	whileStmt
	withStmt
	awaitStmt
	printStmt
	assertStmt
	skipStmt
	gotoStmt
	callStmt
	returnStmt
	callReturnStmt // a call that is directly followed by a return
	callGotoStmt   // a call that is directly followed by a goto
	macroStmt
)

type stmt struct {
	kind    stmtKind
	at      Place
	label   string
	labelAt Pos // zero if the translator added the label

	assigns []assignment
	expr    expr    // the condition or the operand
	name    string  // the called procedure or macro, or the variable of a with
	in      bool    // the with statement uses \in rather than =
	args    []expr  // the arguments of a call
	target  string  // the label of a goto
	blocks  []block // the branches or the body

	captures  []capture // the names that macro arguments replaced, although they may not be parameters
	hasLabels bool      // some block contains a label
}

// assignment is one part of a multiple assignment: name selector := value.
type assignment struct {
	name     string
	at       Place
	nameAt   Pos // where the name is written, which can be an argument of a macro call
	selector expr
	value    expr
}

// walk calls f for each statement of the block, in the order of the text.
func (b block) walk(f func(*stmt)) {
	for _, s := range b.stmts {
		f(s)
		for _, inner := range s.blocks {
			inner.walk(f)
		}
	}
	for _, st := range b.steps {
		block{stmts: st.stmts}.walk(f)
	}
}

// mapExprs replaces each expression of the statement itself by its image under f.
func (s *stmt) mapExprs(f func(expr) expr) {
	s.expr = f(s.expr)
	for i := range s.args {
		s.args[i] = f(s.args[i])
	}
	for i := range s.assigns {
		a := &s.assigns[i]
		a.selector, a.value = f(a.selector), f(a.value)
	}
}
