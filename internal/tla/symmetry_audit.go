package tla

// This file audits, during a search, a SYMMETRY whose values can reach CHOOSE, ToString or a fold.
// The audited code of package eval decides most states. Where it fails, the worker evaluates the
// same action or formula on every image of the state. A search visits only one state of each orbit,
// so the generators of the group would not suffice.

import (
	"errors"
	"maps"
	"slices"

	"mc/internal/tla/eval"
	"mc/internal/tla/flow"
	"mc/internal/tla/ir"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// planAudit prepares the audit of some formulas, in which the exempt expressions are symmetric constants.
func (s *Spec) planAudit(formulas []*ir.Expr, exempt, dead map[*ir.Expr]bool) {
	h := s.program.Table().NewHeap()
	permuter := h.NewPermuter(s.symmetry)
	permuted := slices.DeleteFunc(slices.Clone(s.resolved.ModelValues), func(name string) bool {
		v := h.Model(name)
		return !slices.ContainsFunc(s.symmetry.Generators(), func(p int) bool { return permuter.Image(p, v) != v })
	})
	if len(permuted) == 0 {
		return
	}
	sites, ok := flow.Sites(append(slices.Clip(formulas), s.resolved.Init.Expr), exempt, dead, permuted)
	if !ok {
		s.asymmetry = "the formulas are too large to audit"
		return
	}
	maps.Copy(exempt, dead)
	audit := eval.NewAudit(formulas, sites, exempt)
	audit.Skip(dead)
	s.audited, s.auditedSites, s.exemptFromAudit = true, sites, exempt
	s.program.SetAudit(audit, s.symmetry)
	for _, f := range append(s.safetyFormulas(), s.nextFormula()) {
		if f.HasEffects() && f.NeedsAudit() { // The audit would repeat the effects.
			s.asymmetry = s.subjectOf(f) + " has effects and may tell the permuted values apart" + throughSites(s.sitesOf(f))
		}
	}
}

func (s *Spec) nextFormula() *eval.Formula { return s.program.Behavior()[1] }

// safetyFormulas returns the formulas that the audit covers besides the actions.
func (s *Spec) safetyFormulas() []*eval.Formula {
	formulas := slices.Concat(codeOf(s.invariants), codeOf(s.constraints), codeOf(s.actionConstraints))
	for _, p := range s.asked {
		formulas = append(formulas, p.negated)
	}
	for _, part := range s.parts {
		formulas = append(formulas, part.conjuncts...)
	}
	return formulas
}

// subjectOf names the definition that f belongs to.
func (s *Spec) subjectOf(f *eval.Formula) string {
	if part := s.partWith(f); part != nil {
		return "the property " + part.whole.Name
	}
	for _, named := range slices.Concat(s.invariants, s.constraints, s.actionConstraints) {
		if named.code == f {
			return "the formula " + named.Name
		}
	}
	if f == s.nextFormula() {
		return "the next-state relation"
	}
	return "a predicate"
}

// partWith returns the part of a PROPERTY of which f is a conjunct, or nil.
func (s *Spec) partWith(f *eval.Formula) *propertyPart {
	for _, part := range s.parts {
		if slices.Contains(part.conjuncts, f) {
			return part
		}
	}
	return nil
}

// auditSymmetry implements transition.System.AuditSymmetry.
func (w *worker) auditSymmetry(audit *transition.SymmetryAudit) {
	if w.audit = audit; audit != nil {
		audit.Fail(w.spec.asymmetry)
	}
}

// isRunning reports whether an audit, which may be nil, needs further tests. After a failure, the search continues without them.
func isRunning(audit *transition.SymmetryAudit) bool { return audit != nil && audit.Failure() == "" }

// audits reports whether w must audit its evaluations of f.
func (w *worker) audits(f *eval.Formula) bool { return isRunning(w.audit) && f.NeedsAudit() }

// judgeImages records the result of a comparison of images. An evaluation error in an image also fails the
// audit. The function returns an error that says nothing about the model, such as an interrupt.
// Only after a failure, it calls details for the end of the cause.
func (w *worker) judgeImages(subject string, details func() string, agree bool, err error) error {
	if err = publicError(err); errors.Is(err, eval.ErrCancelled) || errors.Is(err, transition.ErrMemory) {
		return err
	}
	if err != nil || !agree {
		w.audit.Fail(subject + " tells the permuted values apart" + details())
	}
	return nil
}

// An auditor evaluates formulas for the audit of one worker. It prints nothing.
type auditor struct {
	spec     *Spec
	machine  *eval.Machine
	permuter *value.Permuter
	spare    *stepList // nil during an expansion, because the engine may start another
}

func (w *worker) ownAuditor() *auditor {
	if w.auditor == nil {
		m := w.newMachine()
		m.Heap().Output = nil
		w.auditor = &auditor{spec: w.spec, machine: m, permuter: m.Heap().NewPermuter(w.spec.symmetry)}
	}
	w.auditor.machine.Skip(w.skipped)
	return w.auditor
}

// A stepList holds the successors of a state until its audited evaluation has succeeded.
type stepList struct {
	actions []int
	states  []value.Value // each padded to whole words
	add     func(action int, successor eval.State) bool
}

// takeSteps returns an empty list. The caller puts it back in spare.
func (a *auditor) takeSteps() *stepList {
	list := a.spare
	if a.spare = nil; list == nil {
		list = new(stepList)
		list.add = func(action int, successor eval.State) bool {
			list.actions, list.states = append(list.actions, action), append(list.states, successor...)
			if len(successor)%2 == 1 {
				list.states = append(list.states, 0)
			}
			return true
		}
	}
	list.actions, list.states = list.actions[:0], list.states[:0]
	return list
}

// auditedNext is expand with the audit.
func (w *worker) auditedNext(m *eval.Machine, action int, s eval.State, yield func(int, eval.State) bool) error {
	a := w.ownAuditor()
	steps := a.takeSteps()
	defer func() { a.spare = steps }()
	if !a.machine.AuditedNext(action, s, steps.add) {
		s = slices.Clone(s) // The engine may reuse its memory while it receives successors.
		if err := expand(m, action, s, yield); err != nil {
			return err
		}
		return w.auditActions(action, s)
	}
	if w.spec.nextFormula().Prints() {
		return expand(m, action, s, yield)
	}
	for i, taken := range steps.actions {
		yield(taken, steps.states[i*(len(s)+len(s)%2):][:len(s)])
	}
	return nil
}

// auditActions compares the images of s for one action or allActions, wherever the audited code fails.
func (w *worker) auditActions(selected int, s eval.State) error {
	a := w.ownAuditor()
	for action, rule := range w.spec.rules {
		isSelected := selected == allActions || selected == action
		if !isSelected || !isRunning(w.audit) || a.machine.AuditedNext(action, s, func(int, eval.State) bool { return true }) {
			continue
		}
		agree, err := a.commutes(action, s)
		details := func() string {
			sites := a.decisiveSites(w.spec.nextFormula(), action, s, nil)
			return throughSites(sites) + w.spec.tieRemedy(sites)
		}
		if err := w.judgeImages("the action "+rule.Name, details, agree, err); err != nil {
			return err
		}
	}
	return nil
}

// auditedHolds is evaluate with the audit.
func (w *worker) auditedHolds(r role, f *eval.Formula, s, next eval.State) bool {
	a := w.ownAuditor()
	holds, ok := a.machine.AuditedHolds(f, s, next)
	if !ok || f.Prints() {
		holds = w.evaluate(r, f, s, next)
	}
	if !ok {
		agree, err := a.hasOneResult(f, s, next)
		sites := func() string { return throughSites(a.decisiveSites(f, allActions, s, next)) }
		failOn(w.judgeImages(w.spec.subjectOf(f), sites, agree, err))
	}
	return holds
}

// auditSuspect fails the audit if s, in which a suspect is harmless, has an image in which it is not.
func (w *worker) auditSuspect(x suspect, s eval.State) {
	a := w.ownAuditor()
	if _, ok := a.machine.AuditedHolds(x.harmless, s, nil); ok {
		return
	}
	subject := "the property " + x.Property
	if x.Property == "" {
		subject = "an action that assigns " + x.Variable
	}
	agree, err := a.hasOneResult(x.harmless, s, nil)
	sites := func() string { return throughSites(a.decisiveSites(x.harmless, allActions, s, nil)) }
	_ = w.judgeImages(subject, sites, agree, err) // The expansion of s notices an interrupt or a full memory.
}

// auditInitialState fails the audit if s, which satisfies an initial predicate, has an image that violates it.
func (w *worker) auditInitialState(part *propertyPart, s eval.State, violators map[string]bool) {
	sites := func() string { return throughSites(orderSitesIn(part.whole.Expr, w.spec.auditedSites)) }
	for p := 1; isRunning(w.audit) && p < w.spec.symmetry.Len(); p++ {
		image, err := w.ownAuditor().image(p, s)
		failOn(w.judgeImages("the property "+part.whole.Name, sites, !violators[stateKey(image)], err))
	}
}

// image returns the image of a state, which may be nil, under a permutation.
func (a *auditor) image(permutation int, s eval.State) (image eval.State, err error) {
	image = slices.Clone(s)
	return image, catch(a.spec.resolved.Symmetry.Span, func() {
		for i, v := range s {
			image[i] = a.permuter.Image(permutation, v)
		}
	})
}

func (a *auditor) orbit(s eval.State) (o value.Orbit, err error) {
	err = catch(a.spec.resolved.Symmetry.Span, func() { o = a.permuter.Orbit(s) })
	return o, err
}

// normalSteps returns the set of an action's steps from one state of an orbit; see value.Orbit.NormalizeStep.
func (a *auditor) normalSteps(action int, o value.Orbit, permutation int) (map[string]bool, error) {
	s, err := a.image(permutation, o.Least)
	if err != nil {
		return nil, err
	}
	var successors []eval.State
	err = a.machine.NextOf(action, s, func(_ int, t eval.State) bool {
		successors = append(successors, slices.Clone(t))
		return true
	})
	if err != nil {
		return nil, err
	}
	steps := make(map[string]bool, len(successors))
	return steps, catch(a.spec.resolved.Symmetry.Span, func() {
		for _, t := range successors {
			o.NormalizeStep(permutation, t)
			steps[stateKey(t)] = true
		}
	})
}

// commutes reports whether every image of s has the same steps as s, up to a permutation of the whole step.
// That accepts a CHOOSE among values that s does not tell apart, such as unused identifiers.
func (a *auditor) commutes(action int, s eval.State) (bool, error) {
	o, err := a.orbit(s)
	if err != nil {
		return false, err
	}
	want, err := a.normalSteps(action, o, 0)
	if err != nil {
		return false, err
	}
	for _, p := range o.Permutations[1:] {
		if got, err := a.normalSteps(action, o, p); err != nil || !maps.Equal(got, want) {
			return false, err
		}
	}
	return true, nil
}

// hasOneResult reports whether the check that f belongs to has the same result on all images of a state or step.
func (a *auditor) hasOneResult(f *eval.Formula, s, next eval.State) (bool, error) {
	conjuncts := []*eval.Formula{f}
	if part := a.spec.partWith(f); part != nil { // One instance of a quantifier names a value, so only the whole is symmetric.
		conjuncts = slices.DeleteFunc(slices.Clone(part.conjuncts), (*eval.Formula).HasEffects)
	}
	o, err := a.orbit(slices.Concat(s, next))
	if err != nil {
		return false, err
	}
	if s = o.Least[:len(s)]; next != nil {
		next = o.Least[len(s):]
	}
	want, err := a.holdsOnImage(conjuncts, 0, s, next)
	if err != nil {
		return false, err
	}
	for _, p := range o.Permutations[1:] {
		if got, err := a.holdsOnImage(conjuncts, p, s, next); err != nil || got != want {
			return false, err
		}
	}
	return true, nil
}

func (a *auditor) holdsOnImage(conjuncts []*eval.Formula, permutation int, s, next eval.State) (holds bool, err error) {
	if s, err = a.image(permutation, s); err != nil {
		return false, err
	}
	if next, err = a.image(permutation, next); err != nil {
		return false, err
	}
	for _, f := range conjuncts {
		if holds, err = a.machine.Holds(f, s, next); !holds || err != nil {
			return false, err
		}
	}
	return true, nil
}
