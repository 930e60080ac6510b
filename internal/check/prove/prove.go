// Package prove checks an inductive invariant of a spec, and reports the result.
//
// The prover is in package mc/model/tla. This package limits its time and memory, decides
// the verdict, and turns failed obligations into text and traces.
package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"time"

	"mc/explorer"
	"mc/internal/base/budget"
	"mc/internal/check/cache"
	"mc/internal/check/specfile"
	"mc/internal/prover/proof"
	"mc/internal/report"
	"mc/internal/report/document"
	"mc/internal/report/judge"
	"mc/internal/report/warning"
	"mc/internal/tla"
	"mc/model"
	"mc/model/transition"
	"mc/traces"
)

// DefaultBound is the default of Request.MaxInt and Request.MaxLength.
const DefaultBound = 3

// Request is a proof to check. The limits on time and memory are those of the spec.
type Request struct {
	Spec      *specfile.Spec // resolved
	Module    *tla.Spec
	Inductive []string     // see proof.Options.Invariants
	Asked     []string     // the properties that the command line or the spec file names
	Any       []string     // see proof.UnboundedOptions
	Scripts   *Scripts     // may be nil
	Cache     *cache.Cache // keeps the proofs that succeed; may be nil
	Warnings  *warning.Log // of the result; may be nil

	Parameters []specfile.Parameter // see specfile.Proof
	Caveat     string
	Protocol   []string // the constants that select the protocol, if the module has several

	MaxInt, MaxLength int
	ExplicitBounds    bool // the user chose MaxInt or MaxLength, so the proof keeps its bounds
	AcceptsBounds     bool // the spec expects a result that depends on a bound
	Workers           int  // 0 means one for each CPU
	Strict            bool
	Version           string
	Flags             Flags

	// Progress, if set, receives a line of text from time to time.
	Progress func(line string)
}

// Flags has the names by which messages refer to the options of a proof.
type Flags struct {
	MaxInt, MaxLength, Strict, Timeout, Memory, Full string

	SetsBounds bool // MaxInt and MaxLength are flags that set [Request.ExplicitBounds]
}

// Report is the result of a Request.
type Report struct {
	document.Proof
	Code judge.Code
	// Counterexample leads from an initial state to a state in which Search.Formula is false. It may be nil.
	Counterexample *traces.File

	request  Request
	source   *transition.Source
	examples []example // for each of Document.Failures
	remedies []string  // say why a complete proof does not pass, and how to accept it

	skipped       bool // the proof was not attempted
	interrupted   bool // a signal ended the proof without bounds
	unsupported   bool // the prover cannot use a part of the module or of the lemmas
	atLimit       bool // the limit on time or memory ended the proof without bounds, or the search after it
	searched      int  // see proof.Unbounded
	staysInBounds bool // see proof.Result
	noStep        bool // the proof is vacuous although an initial state is within the bounds

	resumeBudget  func() (_ context.Context, stop func()) // starts what is left of the budget of the proof
	labelsStopped error                                   // why the remaining steps lack their arguments
}

// NotAModule returns the error for a model in Go.
func NotAModule(model string) error {
	return fmt.Errorf("mc prove needs a TLA+ module, and %s is a model in Go; search its states with mc check", model)
}

// Refuse returns the parts of a spec that a proof cannot honor, or nil.
func Refuse(s *specfile.Spec) error {
	if !specfile.IsModule(s.Model) {
		return s.Complain("model", "%v", NotAModule(s.Model))
	}
	var problems specfile.Problems
	if len(s.Without) > 0 {
		problems = append(problems, s.Complain("without", "a proof covers every action, so it cannot use without; remove the key, or define another next-state relation"))
	}
	if len(s.Controls) > 0 {
		problems = append(problems, s.Complain("controls", "a proof cannot run controls; name the module instead of this spec, or use a spec without controls"))
	}
	for _, q := range s.Questions {
		problems = append(problems, s.Complain(specfile.QuestionPath(q.Name), "a proof cannot check the predicate %s; define an invariant in the module instead", q.Name))
	}
	for _, name := range slices.Sorted(maps.Keys(s.Expect)) {
		if v := s.Expect[name].Verdict; v != model.Holds && v != model.HoldsWithinBounds {
			problems = append(problems, s.Complain("expect."+name, "a proof can show only that %s holds, not that it is %s; run this spec with mc check", name, v))
		}
	}
	return problems.Err()
}

// Run checks the proof. An error means that the check could not start.
func Run(ctx context.Context, q Request) (*Report, error) {
	sys := q.Module.System()
	began := time.Now()
	limits := budget.Limits{Time: q.Spec.Limits.Time, Spent: sys.LoadTime, Memory: cmp.Or(uint64(q.Spec.Limits.Memory), explorer.DefaultMemory().Bytes)}
	limited, stop := budget.Start(ctx, limits)
	defer stop()
	advance, stopProgress := reportProgress(q.Progress)
	options := proof.Options{Context: limited, Invariants: q.Inductive, MaxInt: q.MaxInt, MaxLength: q.MaxLength,
		Workers: cmp.Or(q.Workers, runtime.GOMAXPROCS(0)), Progress: advance, UnboundedOptions: q.unboundedOptions()}
	result, stored, err := q.inStagesOnce(&options)
	q.MaxInt, q.MaxLength = options.MaxInt, options.MaxLength
	stopProgress()
	stopped := context.Cause(limited)
	if err != nil && stopped != nil && (errors.Is(err, stopped) || errors.Is(err, limited.Err())) {
		result, err = &proof.Result[transition.State]{Stopped: stopped}, nil
	}
	if err != nil {
		return nil, err
	}
	result.Stopped = q.Flags.explain(ctx, result.Stopped)
	for _, attempt := range []*proof.Unbounded{result.General, result.Unbounded} {
		if attempt != nil {
			attempt.Stopped = q.Flags.explain(ctx, attempt.Stopped)
		}
	}
	r := newReport(q, sys.WithBudget(limited).Labelled(), result)
	r.resumeBudget = func() (context.Context, func()) {
		limits.Spent = sys.LoadTime + time.Since(began)
		return budget.Start(ctx, limits)
	}
	if len(r.Failures) > 0 && limited.Err() == nil {
		if q.Progress != nil {
			q.Progress("searching the reachable states for the failures")
		}
		r.searchFailures(limited)
	}
	if r.Seconds = time.Since(began).Seconds(); stored != nil {
		r.Cached, r.Seconds = true, stored.Seconds
	}
	return r, nil
}

// Skip returns the report of a proof that is not attempted.
func Skip(q Request, reason error) *Report {
	r := newReport(q, q.Module.System(), &proof.Result[transition.State]{Stopped: reason})
	r.skipped = true
	return r
}

var errInterrupted = errors.New("interrupted")

// explain returns the reason why a proof stopped, in the words of the command.
func (f Flags) explain(ctx context.Context, stopped error) error {
	if exceeded, ok := errors.AsType[*budget.Exceeded](stopped); ok {
		return limitError{f.withRemedy(exceeded)}
	}
	if stopped != nil && ctx.Err() != nil {
		return errInterrupted
	}
	return stopped
}

// A limitError says that the limit on time or memory stopped a proof.
type limitError struct{ error }

// withRemedy describes the limit that stopped a proof.
func (f Flags) withRemedy(e *budget.Exceeded) error {
	if e.Time > 0 {
		return fmt.Errorf("the time limit of %v ended; raise %s, or use smaller constants or bounds", e.Time, f.Timeout)
	}
	return fmt.Errorf("the memory limit of %v was reached; raise %s, or use fewer workers, smaller constants or smaller bounds", report.Size(e.Memory), f.Memory)
}

// newReport describes a result. sys is labelled.
func newReport(q Request, sys *transition.System, result *proof.Result[transition.State]) *Report {
	r := &Report{request: q, source: sys.Source, Proof: document.Proof{
		Schema: document.ProofSchema, MC: q.Version, Spec: q.Spec.Name, Title: q.Spec.Title,
		Module: sys.Source.Module, Config: sys.Source.Config, Constants: q.Module.Constants(), Inductive: q.Inductive,
		Lemmas: []document.Lemma{}, Actions: []document.Action{}, Invariants: []document.Invariant{}, Failures: []document.Failure{},
		Symmetric: result.Symmetric, Queries: result.Queries}}
	if result.UsesMaxInt {
		r.MaxInt = &q.MaxInt
	}
	if result.UsesMaxLength {
		r.MaxLength = &q.MaxLength
	}
	r.Any, r.Unbounded, r.Caveat = r.describeAttempt(result.General), r.describeAttempt(result.Unbounded), q.Caveat
	r.addObligations(result)
	for _, f := range result.Failures {
		r.addFailure(sys, f)
	}
	r.addUnused()
	r.Omissions = r.omissions(result)
	r.staysInBounds, r.noStep = result.StaysInBounds, result.Vacuous && len(result.Excesses) > 0
	r.judge(result)
	r.ExitCode = int(r.Code)
	return r
}

var outcomes = map[proof.Outcome]string{proof.Holds: document.Holds, proof.Fails: document.Fails, proof.Undecided: document.Undecided}

func formula(f proof.Formula) document.Formula {
	return document.Formula{Name: f.Name, File: f.File, Line: f.Line}
}

func (r *Report) addObligations(result *proof.Result[transition.State]) {
	outcome := func(list []proof.Outcome, lemma int) string {
		if lemma >= len(list) {
			return document.Undecided
		}
		return outcomes[list[lemma]]
	}
	for i, lemma := range result.Lemmas {
		r.Lemmas = append(r.Lemmas, document.Lemma{Formula: formula(lemma), Initially: outcome(result.Initially, i)})
	}
	for _, a := range result.Actions {
		action := document.Action{Formula: formula(a.Formula), Disabled: a.Disabled, Preserves: []string{}}
		for i := range result.Lemmas {
			action.Preserves = append(action.Preserves, outcome(a.Preserves, i))
		}
		r.Actions = append(r.Actions, action)
	}
	for _, invariant := range result.Invariants {
		r.Invariants = append(r.Invariants, document.Invariant{Formula: formula(invariant.Formula), Implied: outcomes[invariant.Implied]})
	}
}

// addUnused lists what a search would use or check, but a proof does not.
func (r *Report) addUnused() {
	module, spec := r.request.Module, r.request.Spec
	r.Ignored = slices.Concat(withKeyword("CONSTRAINT", module.Constraints()...), withKeyword("ACTION_CONSTRAINT", module.ActionConstraints()...),
		withKeyword("VIEW", module.View()), withKeyword("SYMMETRY", module.Symmetry()))
	if spec.Limits.Depth > 0 && len(r.Failures) == 0 { // The search for a failure obeys both limits.
		r.Ignored = append(r.Ignored, "the limit on depth")
	}
	if spec.Limits.States > 0 && len(r.Failures) == 0 {
		r.Ignored = append(r.Ignored, "the limit on states")
	}
	r.NotChecked = slices.Concat(module.Skipped(), r.uncheckable())
	if slices.Contains(spec.Check, model.DeadlockName) || module.ChecksDeadlock() {
		r.NotChecked = append(r.NotChecked, model.DeadlockName)
	}
	for _, w := range r.source.TranslationWarnings {
		r.Warnings = append(r.Warnings, fmt.Sprintf("%s:%d: %s", w.File, w.Line, w.Message))
	}
}

// uncheckable lists the formulas of the configuration that only a search can check.
func (r *Report) uncheckable() []string {
	return slices.Concat(withKeyword("PROPERTY", r.request.Module.Properties()...),
		withKeyword("POSTCONDITION", r.source.Postconditions...), withKeyword("_POSSIBLE", r.source.Possible...))
}

// withKeyword puts a keyword of the configuration before each name. It skips empty names.
func withKeyword(keyword string, names ...string) (list []string) {
	for _, name := range names {
		if name != "" {
			list = append(list, keyword+" "+name)
		}
	}
	return list
}

// bounded reports whether the result depends on a bound.
func (r *Report) bounded() bool { return (r.MaxInt != nil || r.MaxLength != nil) && !r.isUnbounded() }

func (r *Report) proved() bool {
	return r.Verdict == document.Holds || r.Verdict == document.HoldsWithinBounds
}

// Incomplete reports whether the check stopped before it found a failure or a proof.
func (r *Report) Incomplete() bool { return r.Verdict == document.Inconclusive }
