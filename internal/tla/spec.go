package tla

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"mc/internal/base/budget"
	"mc/internal/tla/effect"
	"mc/internal/tla/eval"
	"mc/internal/tla/ir"
	"mc/internal/tla/resolve"
	"mc/internal/tla/source"
	"mc/internal/tla/value"
	"mc/model"
	"mc/model/transition"
)

// Spec is a specification with its configuration applied. It is safe for concurrent
// use. It keeps the values of all states that its searches have reached.
type Spec struct {
	path     string
	options  Options
	resolved *ir.Spec
	scope    resolve.Scope
	program  *eval.Program
	loadTime time.Duration
	budget   atomic.Pointer[budget.Budget] // of the command that uses the specification; may be nil

	read map[string]*source.File // the files that loading has read, by path

	hasCheckedAssumptions bool // an earlier load of the same text has checked them
	skippedAssumptions    []transition.SourceWarning

	suspects       []suspect
	hasExaminedAll atomic.Bool // see examineResumed

	enumeratesEnvironment func() *ir.Expr   // returns a formula's use of every variable of IOEnv, or nil
	isAmbiguous           bool              // see loadEitherSide
	views                 []transition.View // those that follow the configured VIEW
	onlySkips             atomic.Bool       // Options.Lenient has kept the definition of a disabled action

	written   *Spec    // nil unless actions are redefined as FALSE
	redefined struct { // the latest result of withFalseActions
		sync.Mutex
		key  string
		spec *Spec
	}

	rules  []transition.Rule
	labels labelTable

	asked                         []predicate
	invariants                    []formula
	parts                         []*propertyPart
	liveness                      *liveness // nil without a liveness property
	constraints                   []formula
	actionConstraints             []formula
	view                          []viewPart
	symmetry                      *value.Group      // nil without SYMMETRY
	audited                       bool              // a search must audit the symmetry
	auditedSites, exemptFromAudit map[*ir.Expr]bool // see eval.NewAudit
	asymmetry                     string            // why that audit fails before any search; usually empty
	alias                         *eval.Formula     // nil without ALIAS

	postconditions []formula
	possible       []formula  // each counts the states or steps that satisfy a predicate of _POSSIBLE
	periodic       []formula  // at most one
	log            *logCursor // nil unless the model validates a log

	accounts     []account
	accountIndex map[*ir.Expr]int // by formula

	runtime  *effect.Runtime
	mentions *mentions
	effects  *transition.Effects // nil unless a search has effects

	fields struct { // the result of fieldNames
		once  sync.Once
		names map[string]bool
	}
	origin struct { // the result of original
		once     sync.Once
		isEdited bool
		release  string
		spec     *Spec
		err      error
	}
}

func (s *Spec) useBudget(ctx context.Context) { s.budget.Store(budget.From(ctx)) }

// Name returns the name of the root module.
func (s *Spec) Name() string { return s.resolved.Name }

// Constants returns the values that the configuration and [Options.Set] assign,
// in the syntax of Options.Set.
func (s *Spec) Constants() map[string]string {
	constants := map[string]string{}
	for _, c := range s.resolved.Constants {
		constants[c.Name] = c.Text
	}
	return constants
}

// Checks returns the properties to check: the predicates, the invariants, each
// PROPERTY, and [model.DeadlockName] unless CHECK_DEADLOCK is FALSE. The result is never nil.
func (s *Spec) Checks() []string {
	checks := []string{}
	for _, p := range s.asked {
		checks = append(checks, p.Name)
	}
	checks = append(checks, slices.Concat(s.Invariants(), s.Properties())...)
	if s.ChecksDeadlock() {
		checks = append(checks, model.DeadlockName)
	}
	return checks
}

// Invariants returns the names of the invariants in the order of the configuration.
func (s *Spec) Invariants() []string { return namesOf(s.invariants) }

// Properties returns the name of each PROPERTY in the order of the configuration.
func (s *Spec) Properties() (names []string) {
	for _, part := range s.parts {
		names = append(names, part.whole.Name)
	}
	return slices.Compact(names)
}

// Skipped returns the invariants and properties of the configuration that [Options.Check] omits.
func (s *Spec) Skipped() []string { return slices.Clone(s.resolved.Skipped) }

// ChecksDeadlock reports whether the configuration treats a deadlock as an error.
func (s *Spec) ChecksDeadlock() bool { return s.resolved.CheckDeadlock && s.HasBehavior() }

// Constraints returns the names of the state constraints.
func (s *Spec) Constraints() []string { return namesOf(s.constraints) }

// ActionConstraints returns the names of the action constraints.
func (s *Spec) ActionConstraints() []string { return namesOf(s.actionConstraints) }

// Symmetry returns the name of the SYMMETRY set, or "". A search applies the symmetry
// only if its options ask for it.
func (s *Spec) Symmetry() string { return nameOf(s.resolved.Symmetry) }

// View returns the name of the VIEW, or "".
func (s *Spec) View() string { return nameOf(s.resolved.View) }

// HasBehavior reports whether the configuration names a SPECIFICATION, or INIT and NEXT.
// If it does not, the model has no states.
func (s *Spec) HasBehavior() bool { return s.resolved.Init != nil }

// Assumptions returns the number of assumptions that [Load] checked.
func (s *Spec) Assumptions() int { return len(s.resolved.Assumptions) }

// Warnings describes input that is valid but probably a mistake. It omits the faults of
// PlusCal translations, which a result reports, unless [Options.LikeTLC] is set.
func (s *Spec) Warnings() (warnings []string) {
	for _, w := range s.resolved.Warnings {
		if !s.isLeftToResult(w) {
			warnings = append(warnings, warning(w.Span, w.Message))
		}
	}
	return warnings
}

// Mistakes describes what [Spec.Warnings] leaves to the result of a check, for a program that prints no such result.
func (s *Spec) Mistakes() (warnings []string) {
	for _, w := range s.resolved.Warnings {
		if s.isLeftToResult(w) {
			warnings = append(warnings, warning(w.Span, w.Message))
		}
	}
	for _, x := range s.suspects {
		if !slices.Contains(s.Warnings(), x.warning) {
			warnings = append(warnings, x.warning)
		}
	}
	return warnings
}

func (s *Spec) isLeftToResult(w ir.Warning) bool {
	isFault := slices.ContainsFunc(s.resolved.Sources, func(f ir.Source) bool { return slices.Contains(f.TranslationWarnings, w) })
	return isFault && !s.options.LikeTLC
}

// Files returns the paths of the files that were read, starting with the root module.
func (s *Spec) Files() (paths []string) {
	for _, f := range s.resolved.Sources {
		paths = append(paths, f.Path)
	}
	for _, f := range s.dataFiles() {
		paths = append(paths, f.Path)
	}
	return paths
}

// Config returns the path of the configuration.
func (s *Spec) Config() string { return s.resolved.Sources[len(s.resolved.Sources)-1].Path }

// Digest returns a SHA-256 digest of the files and the constants, in hexadecimal. It also covers
// the data files and environment variables that have been read, and the seed if it matters.
// Paths, encodings and line endings do not affect it.
func (s *Spec) Digest() string {
	sum := sha256.New()
	for _, f := range s.resolved.Sources {
		fmt.Fprintln(sum, f.Digest)
	}
	for _, c := range s.resolved.Constants {
		fmt.Fprintf(sum, "%q %q\n", c.Name, c.Text)
	}
	s.writeInputs(sum)
	return hex.EncodeToString(sum.Sum(nil))
}

// Position returns where a property or action is defined. The position of [model.DeadlockName] is that
// of the next-state relation. It reports false for a predicate or an expression that is not in a file.
func (s *Spec) Position(name string) (Position, bool) {
	at := s.positions()[name]
	return at, at.File != ""
}

// positions returns the results of [Spec.Position] by name. A property hides an action of the same name.
func (s *Spec) positions() map[string]Position {
	all := map[string]Position{}
	add := func(name string, span source.Span) {
		if _, isHidden := all[name]; isHidden {
			return
		}
		all[name] = Position{}
		if span.IsValid() && s.read[span.Position().File] != nil {
			all[name] = Position(span.Position())
		}
	}
	if next := s.resolved.Next; next != nil {
		add(model.DeadlockName, next.Span)
	}
	for _, p := range s.asked {
		add(p.Name, p.expr.Span)
	}
	for _, f := range s.invariants {
		add(f.Name, f.Span)
	}
	for _, part := range s.parts {
		add(part.whole.Name, part.whole.Span)
	}
	for _, action := range s.program.Actions() {
		add(action.Name, action.Span)
	}
	return all
}

func (s *Spec) invariant(name string) *formula {
	for i := range s.invariants {
		if s.invariants[i].Name == name {
			return &s.invariants[i]
		}
	}
	return nil
}

func namesOf(formulas []formula) (names []string) {
	for _, f := range formulas {
		names = append(names, f.Name)
	}
	return names
}

func nameOf(f *ir.Formula) string {
	if f == nil {
		return ""
	}
	return f.Name
}
