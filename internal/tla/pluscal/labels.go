package pluscal

import (
	"maps"
	"slices"
	"strconv"
)

// AddedLabel is a label that the translator added to the algorithm.
type AddedLabel struct {
	Name string
	At   Place
}

// labeler applies the label rules (section 3.7 of the manual). It gives a new
// label to each statement that needs one and has none.
type labeler struct {
	procedures map[string]*unit
	unit       *unit
	root       string
	used       map[string]bool
	counter    int
	added      []AddedLabel
	reason     string // why the first added label is needed
	budget     *budget
}

// addLabels returns the labels that it added, or fails if the options do not allow it to add any.
func addLabels(a *algorithm, opts Options, b *budget) []AddedLabel {
	l := labeler{procedures: a.proceduresByName(), root: opts.LabelRoot, used: map[string]bool{}, budget: b}
	for _, u := range a.units() {
		u.body.walk(func(s *stmt) {
			if s.label != "" {
				l.used[s.label] = true
			}
		})
	}
	order := a.units()
	if a.main == nil {
		order = slices.Concat(a.processes, a.procedures)
	}
	for _, l.unit = range order {
		l.block(l.unit.body, "it is the first statement of its body", false, map[string]bool{})
	}
	if len(l.added) > 0 && !opts.AddLabels && (a.main == nil || len(l.used) > 0) {
		err := &Error{Place: l.added[0].At, Msg: "missing label: this statement needs a label because " + l.reason}
		for _, other := range l.added[1:] {
			err.Others = append(err.Others, other.At)
		}
		panic(err)
	}
	return l.added
}

func (a *algorithm) proceduresByName() map[string]*unit {
	m := map[string]*unit{}
	for _, u := range a.procedures {
		m[u.name] = u
	}
	return m
}

func (l *labeler) require(s *stmt, reason string, inWith bool) {
	if inWith {
		fail(s.at, "this statement needs a label because %s, but a with statement cannot contain a label; move the statement out of the with", reason)
	}
	if s.label != "" {
		return
	}
	for s.label == "" || l.used[s.label] {
		l.counter++
		s.label = l.root + strconv.Itoa(l.counter)
	}
	if l.added = append(l.added, AddedLabel{s.label, s.at}); len(l.added) == 1 {
		l.reason = reason
	}
}

// block labels a sequence of statements. If reason is not empty, the first
// statement needs a label. The set assigned holds the variables that the current
// step has assigned, and block updates it. The result reports whether a step
// can end inside the block.
func (l *labeler) block(b block, reason string, inWith bool, assigned map[string]bool) bool {
	ends, atEntry := false, maps.Clone(assigned)
	for _, s := range b.stmts {
		startStep := func(reason string) {
			l.require(s, reason, inWith)
			ends = true
			clear(assigned)
		}
		assign := func(names map[string]bool) {
			if twice := firstCommon(names, assigned); twice != "" {
				startStep("the step has already assigned to " + twice)
			}
			maps.Copy(assigned, names)
		}
		switch {
		case s.label != "" && inWith:
			fail(s.at, "a with statement cannot contain a label; remove %s, or move the statement out of the with", s.label)
		case s.label != "" || reason != "":
			startStep(reason)
		}
		reason = ""
		switch s.kind {
		case assignStmt:
			assign(l.assignedBy(s))
		case callStmt, returnStmt, callReturnStmt, callGotoStmt, gotoStmt:
			assign(l.assignedBy(s))
			reason = "it follows a call, return or goto"
		case whileStmt:
			startStep("it is a while statement")
			l.block(s.blocks[0], "", false, map[string]bool{})
		case ifStmt, eitherStmt:
			before := maps.Clone(assigned)
			clear(assigned)
			for _, branch := range s.blocks {
				l.budget.spend(len(before)/8, s.at)
				inBranch := maps.Clone(before)
				if l.block(branch, "", inWith, inBranch) {
					reason = "it follows an if or either statement that contains a label, call, return or goto"
				}
				maps.Copy(assigned, inBranch)
			}
		case withStmt:
			inBody := map[string]bool{}
			if l.block(s.blocks[0], "", true, inBody) {
				reason = "it follows a with statement that contains a call, return or goto"
			}
			// pcal.trans compares a with statement only with the assignments before
			// the enclosing block, and then forgets all earlier assignments. The
			// emitter reports any variable that is assigned twice as a result.
			clear(assigned)
			maps.Copy(assigned, inBody)
			if twice := firstCommon(inBody, atEntry); twice != "" && !inWith {
				startStep("the step has already assigned to " + twice)
			}
		}
		ends = ends || reason != ""
	}
	return ends
}

// firstCommon returns the alphabetically first name that is in both sets, or "".
func firstCommon(a, b map[string]bool) string {
	first := ""
	for name := range a {
		if b[name] && (first == "" || name < first) {
			first = name
		}
	}
	return first
}

// assignedBy returns the variables that a simple statement assigns.
func (l *labeler) assignedBy(s *stmt) map[string]bool {
	names := map[string]bool{}
	for _, a := range s.assigns {
		names[a.name] = true
	}
	frame := func(u *unit) {
		for _, v := range u.frame() {
			names[v.name] = true
		}
	}
	if s.kind == returnStmt || s.kind == callReturnStmt {
		if !l.unit.isProcedure {
			fail(s.at, "return can appear only in a procedure; to end a process, write goto Done")
		}
		frame(l.unit)
	}
	if s.kind == callStmt || s.kind == callReturnStmt || s.kind == callGotoStmt {
		callee := l.procedures[s.name]
		if callee == nil {
			fail(s.at, "the algorithm has no procedure %s", s.name)
		}
		if len(s.args) != len(callee.params) {
			fail(s.at, "the procedure %s has %d parameter(s), but this call has %d argument(s)", s.name, len(callee.params), len(s.args))
		}
		if callee == l.unit || s.kind == callReturnStmt {
			frame(callee)
		}
	}
	l.budget.spend(len(names), s.at)
	return names
}

// frame returns the variables that a call saves on the stack, in the order of the stack's records.
func (u *unit) frame() []*variable { return append(append([]*variable{}, u.locals...), u.params...) }

// splitSteps divides the block and all blocks in it at their labels, and reports whether it found a label.
func (b *block) splitSteps() bool {
	all, found := b.stmts, false
	b.stmts = nil
	current := &b.stmts
	for _, s := range all {
		if s.label != "" {
			st := &step{label: s.label, at: s.at}
			if s.labelAt.Line > 0 {
				st.at = Place{Pos: s.labelAt}
			}
			b.steps, current = append(b.steps, st), &st.stmts
		}
		*current = append(*current, s)
		for i := range s.blocks {
			s.hasLabels = s.blocks[i].splitSteps() || s.hasLabels
		}
		found = found || s.label != "" || s.hasLabels
	}
	return found
}
