package registry

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"reflect"
	"strings"
	"time"

	"mc/explorer"
	"mc/internal/base/ahead"
	"mc/internal/base/budget"
	"mc/internal/base/collect"
	"mc/internal/base/english"
	"mc/internal/report"
	"mc/internal/report/deadactions"
	"mc/model"
	"mc/model/predicate"
	"mc/model/profile"
	"mc/model/profile/wording"
	"mc/model/schedule"
	"mc/model/transition"
	"mc/model/transition/readonly"
	"mc/traces"
)

// Entry is a model that the command line can name.
type Entry struct {
	template transition.Template
	language schedule.SystemLanguage

	// Logs, if set, reads the logs of a real system; see package validate.
	Logs any

	intercept func(context.Context, Job) (*report.Outcome, error) // replaces Check; may be nil
	files     fs.FS                                               // the data files; may be nil

	isUnloaded bool // see OfUnloadedModule

	plain     *Entry // the same without questions; nil if it has none
	questions []predicate.Question
	origin    *Entry // the same where it starts by itself; nil if it does
	given     []model.Given
}

func (e *Entry) Name() string { return e.template.Name }
func (e *Entry) Doc() string  { return e.template.Doc }

// Constants lists the parameters, with the defaults that apply under set.
func (e *Entry) Constants(set map[string]string) ([]model.Constant, error) {
	return e.template.Constants(set)
}

// Original returns the name of the model of which e is a renamed copy, or else the name of e.
func (e *Entry) Original() string {
	if e.Variants().Key() == "" { // Only a model with versions has copies. The profile of another model may cost a build.
		return e.Name()
	}
	return cmp.Or(e.Profile(nil).Model, e.Name())
}

// StateType returns the Go type of the states.
func (e *Entry) StateType() reflect.Type { return e.template.Layout }

// Variants are what can be put side by side; nil if there are none.
func (e *Entry) Variants() *model.Variants { return e.template.Variants }
func (e *Entry) Terms() []model.Term       { return e.template.Terms }
func (e *Entry) Impacts() model.Impacts    { return e.template.Impacts }

// build makes the model, without the named rules.
func (e *Entry) build(set map[string]string, without []string) (*transition.System, model.Values, error) {
	m, values, err := e.template.Build(set)
	if err == nil && m.Source == nil {
		m = e.withTerms(m, values)
	}
	if err != nil || len(without) == 0 {
		return m, values, err
	}
	m, err = m.Without(without...)
	return m, values, err
}

// Instance is a model with the constants from which it was built.
type Instance struct {
	System    *transition.System
	constants []model.Constant
	values    model.Values
	Settings  []report.Setting
}

// Instantiate is build for a run whose result reports its constants.
func (e *Entry) Instantiate(set map[string]string, without []string) (in Instance, err error) {
	if in.System, in.values, err = e.build(set, without); err != nil {
		return Instance{}, err
	}
	if in.constants, err = e.Constants(set); err != nil {
		return Instance{}, err
	}
	in.Settings, err = e.settings(set, in.constants, in.values)
	return in, err
}

// System returns the model of a job.
func (e *Entry) System(job Job) (_ *transition.System, err error) {
	defer e.guard(&err)
	m, _, err := e.build(job.Set, job.Without)
	if err != nil {
		return nil, err
	}
	return job.limitSymmetry(m), nil
}

// limitSymmetry returns m without its symmetry if the job forbids that reduction.
func (job Job) limitSymmetry(m *transition.System) *transition.System {
	if !job.NoSymmetry {
		return m
	}
	return m.Edit(func(m *transition.System) { m.Canonical = nil })
}

// IsShipped is [transition.System.IsShipped] for the model as its program has built it, without a request's predicates and initial state.
func (e *Entry) IsShipped(set map[string]string) bool {
	if base := cmp.Or(e.plain, e.origin); base != nil {
		return base.IsShipped(set)
	}
	m, err := e.System(Job{Set: set})
	return err == nil && m.IsShipped()
}

// Profile returns the facts about the model, which may reject its default constants but accept those in set.
func (e *Entry) Profile(set map[string]string) *profile.Profile { return e.template.Profile(set) }

// Words returns the display text of the model.
func (e *Entry) Words() *wording.Vocabulary { return e.Profile(nil).Words }

// Files returns the data files of the model, or nil.
func (e *Entry) Files() fs.FS {
	if e == nil {
		return nil
	}
	return e.files
}

// WithFiles returns a copy of e that has the given data files. An entry that already has files keeps them.
func (e *Entry) WithFiles(files fs.FS) *Entry {
	if e == nil || files == nil || e.files != nil {
		return e
	}
	if base := cmp.Or(e.plain, e.origin); base != nil {
		return base.WithFiles(files).Starting(e.Given()).Asking(e.questions)
	}
	return &Entry{template: e.template, language: e.language, Logs: e.Logs, files: files, intercept: e.intercept}
}

// buildFor makes the model of a trace. A TLA+ specification keeps the constants that it was loaded with.
func (e *Entry) buildFor(f *traces.File) (*transition.System, model.Values, error) {
	if e.Keeper() != nil {
		return e.build(nil, f.Without)
	}
	return e.build(f.Constants, f.Without)
}

// Vocabulary is what can be said of the model under set.
func (e *Entry) Vocabulary(set map[string]string) (*Vocabulary, error) {
	if e.isUnloaded {
		return &Vocabulary{}, nil
	}
	m, _, err := e.build(set, nil)
	if err != nil {
		return nil, err
	}
	v := &Vocabulary{Liveness: m.Liveness, Without: func(names ...string) error {
		_, err := m.Without(names...)
		return err
	}}
	v.Endless, v.Asymmetric = m.Endless, m.AsymmetricPredicate
	if m.Canonical == nil {
		v.Asymmetric = cmp.Or(m.Asymmetric, "the model has no symmetry")
	} else if m.Forgets != nil {
		v.Asymmetric = "the model counts states " + m.Forgets.Doc
	}
	for _, f := range m.Fairness {
		one := Fairness{Name: f.Name, Doc: f.Doc}
		for _, c := range f.Conditions {
			one.Conditions = append(one.Conditions, c.String())
		}
		v.Fairness = append(v.Fairness, one)
	}
	v.Fairness = append(v.Fairness, Fairness{Name: model.NoFairness, Doc: "No fairness assumption: the system may stop taking steps in any state."})
	for _, r := range m.Rules {
		rule := Rule{Name: r.Name, Doc: r.Doc, Ref: r.Ref, Counterpart: r.Counterpart, Published: r.Published, Absent: r.Absent}
		for _, p := range r.Params {
			rule.Params = append(rule.Params, p.Name)
		}
		v.Rules = append(v.Rules, rule)
	}
	for _, p := range m.Properties {
		fairness := ""
		switch {
		case m.PartKind(&p) != "":
			v.addPart(m, &p)
			continue
		case p.Kind.Temporal() && p.Fair != nil:
			fairness = p.Fair.Name
		case p.Kind.Temporal():
			fairness = model.NoFairness
		}
		v.Properties = append(v.Properties, Property{p.Name, p.Aliases, p.Family, p.Kind.String(), p.Doc, p.Ref, p.Impact, p.OnRequest, p.Kind.Temporal(), fairness, p.Asked})
	}
	return v, nil
}

// WithCheck returns a copy of e whose Check calls the given function.
func (e *Entry) WithCheck(check func(context.Context, Job) (*report.Outcome, error)) *Entry {
	return &Entry{template: e.template, language: e.language, files: e.files, intercept: check,
		plain: e.plain, questions: e.questions, origin: e.origin, given: e.given}
}

// Check explores the model as job says.
func (e *Entry) Check(ctx context.Context, job Job) (*report.Outcome, error) {
	if e.intercept != nil {
		return e.intercept(ctx, job)
	}
	began := time.Now()
	out, err := e.search(ctx, job)
	canResume := out != nil && out.Run.Checkpoint != ""
	if e.ambiguity() == nil || canResume {
		return out, err
	}
	o := &job.Options
	o.Dir, o.Resume, o.Checkpoint, o.Keep, o.Result = "", false, 0, false, ""
	if o.MaxStates == 0 { // An outdated side may have no bound.
		o.MaxStates = otherSideStates
		if out != nil {
			o.MaxStates = max(otherSideStates, 2*out.States.Distinct)
		}
	}
	if o.Timeout > 0 {
		o.Timeout = max(time.Millisecond, (o.Timeout - time.Since(began)).Truncate(time.Millisecond))
	}
	return withOtherSide(e, searchedSide(out, err), func(other *Entry) side[report.Outcome] {
		second, err := other.search(ctx, job)
		if second != nil && out != nil {
			second.Run.Kept = out.Run.Kept
		}
		return searchedSide(second, err)
	})
}

// search is Check for one reading of the model.
func (e *Entry) search(ctx context.Context, job Job) (_ *report.Outcome, err error) {
	defer func() { err = ErrorOf(err) }()
	in, err := e.Instantiate(job.Set, job.Without)
	if err != nil {
		return nil, err
	}
	job.Options.Symmetry = job.Options.Symmetry && !job.NoSymmetry
	m, stop := startBudget(ctx, job.limitSymmetry(in.System), job.Options.Timeout, job.Options.Memory)
	defer stop()
	var r *explorer.Result[transition.State]
	doubts, isCoarse := job.Doubts, false
	doubts.Suspected, job.Options = nil, withConstants(job.Options, in.Settings)
	var timings *timingSearch
	switch ctx = transition.WithReductionFindings(ctx, &doubts); job.Method {
	case Ordinary:
		r, err = explorer.CheckSystem(ctx, readonly.WatchUnlessBuiltIn(m), job.Options)
	case AnyTiming:
		r, timings, err = searchTimings(ctx, readonly.WatchUnlessBuiltIn(m), job)
	default:
		r, isCoarse, err = searchReduced(ctx, readonly.WatchUnlessBuiltIn(m), job)
	}
	if err != nil {
		return nil, withTrace(m, job, Notable(in.Settings), err)
	}
	out := erase(r)
	out.Constrained = !r.Exhaustive && deadactions.Finished(m, r)
	out.Coarse, out.Doubts = isCoarse, doubts
	out.Run.HashedByChoice = r.CollisionProbability > 0 && r.Store == job.Options.Store
	job.Options.Symmetry = job.Options.Symmetry && !r.Unreduced
	out.Module, out.First = e.describeModule(m, job), r.FirstViolated
	if out.Module != nil {
		out.Module.Asymmetry, out.Module.ReducedStates = r.Asymmetry, r.ReducedStates
		if r.AddedToView != nil {
			out.Module.View += ", extended by " + english.List(r.AddedToView, "and")
		}
	}
	out.Model, out.Profile, out.Impacts, out.Constants = e.template.Name, e.Profile(nil), e.template.Impacts, in.Settings
	for _, p := range r.Properties {
		v := report.Property{Name: p.Name, Kind: p.Kind, Verdict: p.Verdict, Witness: p.Witness, Breaks: p.Breaks,
			Waived: p.Waived, Fairness: p.Fairness, SkippedFairness: p.SkippedFairness, ViewLimit: p.ViewLimit}
		applyNeeds(&v, m, in.constants, in.values)
		if p.Postcondition {
			v.Part = transition.PostconditionPart
		} else if claim, found := m.Property(p.Name); found {
			v.Impact, v.Asked, v.Part = claim.Impact, claim.Asked, m.PartKind(claim)
		}
		if p.Path != nil {
			if v.Trace, v.Short, err = record(m, p.Path, meta(out, job, p.Name, p.Verdict), job, r.Memory.Bytes); err != nil {
				return nil, err
			}
			if v.Short != traces.Complete {
				ahead.ShareOf(ctx).GiveUp()
			}
			if err := aside(m, v.Trace, job); err != nil {
				return nil, err
			}
		}
		if p.Excuse != nil {
			v.Waits = out.Limits(p.Excuse.Budgets)
			if p.Excuse.Constraint {
				v.Waits = append(v.Waits, "the state constraint")
			}
		}
		if p.Run != nil {
			about := meta(out, job, p.Name, p.Verdict)
			about.Fairness, about.Longer = p.Fairness, !p.Run.Shortest
			if v.Trace, err = traces.RecordLassoSystem(m, p.Run.Lasso, about); err != nil {
				return nil, err
			}
		}
		lacksWitness := p.Run != nil && p.Witness == ""
		if (m.Start != nil || m.Source != nil || lacksWitness) && v.Trace != nil {
			v.Witness = v.Trace.Property.Witness // It has the names of a given start, or the false conjunct.
		}
		out.Properties = append(out.Properties, v)
	}
	reviseVerdict(out)
	mergeParts(m, out)
	if m.Source != nil {
		describeEffects(m, r, out.Module)
		if len(out.Properties) == 0 && r.Complete && r.States.Distinct == 0 && !out.Module.NoBehavior {
			out.Verdict = model.Vacuous // No property has that verdict for the missing states.
		}
		out.Omitted = moduleOmissions(m, job, !r.Complete)
	}
	timings.describe(out)
	if err := explainMismatch(m, r, job, out); err != nil {
		return nil, err
	}
	if job.Options.Check == nil {
		out.WorstFirst()
	}
	return out, nil
}

// Shards makes that a search in tasks, in a directory.
func (e *Entry) Shards(job Job, dir string) (explorer.Shards, error) {
	in, err := e.Instantiate(job.Set, job.Without)
	if err != nil {
		return nil, err
	}
	return explorer.NewShardsSystem(readonly.WatchUnlessBuiltIn(in.System), dir, withConstants(job.Options, in.Settings))
}

// withConstants adds the resolved constants, which identify a saved run.
func withConstants(o explorer.Options, settings []report.Setting) explorer.Options {
	o.Constants = make(map[string]string, len(settings))
	for _, s := range settings {
		o.Constants[s.Name] = s.Text
	}
	return o
}

// recordLeast keeps the path that is as long as another and easiest to follow.
func recordLeast(m *transition.System, path *transition.Path, meta traces.Meta, o traces.MinimizeOptions) (*traces.File, traces.StopReason, error) {
	less, err := traces.MinimizeSystem(m, meta.Property, path, o)
	if err != nil {
		return nil, 0, err
	}
	f, err := traces.RecordSystem(m, &less.Path, meta)
	return f, less.Short, err
}

// record keeps the path of a property, or if the job asks for it the easiest one
// that is as long.
func record(m *transition.System, path *transition.Path, meta traces.Meta, job Job, limit uint64) (*traces.File, traces.StopReason, error) {
	if job.Minimize {
		return recordLeast(m, path, meta, traces.MinimizeOptions{Memory: limit})
	}
	f, err := traces.RecordSystem(m, path, meta)
	return f, traces.Complete, err
}

// asideSteps bounds the traces in which steps are looked for that the
// violation does not depend on; the time for that grows with their square.
const asideSteps = 1000

// aside marks the steps that do not matter in a trace that need not be
// shortest.
func aside(m *transition.System, f *traces.File, job Job) error {
	shortest := job.Minimize || job.Shortest()
	if shortest || len(f.Steps) > asideSteps {
		return nil
	}
	_, err := traces.MarkUnneededSystem(m, f)
	return err
}

// meta is what the trace of a property says of the run that found it.
func meta(o *report.Outcome, job Job, property string, verdict model.Verdict) traces.Meta {
	return traces.Meta{
		MC: job.Version, Spec: job.Spec, Constants: Notable(o.Constants), Without: job.Without,
		Symmetry: job.Options.Symmetry,
		Explored: &traces.Explored{Distinct: o.States.Distinct, Depth: o.States.Depth},
		Property: property, Verdict: verdict,
	}
}

func erase(r *explorer.Result[transition.State]) *report.Outcome {
	return &report.Outcome{
		Verdict: r.Verdict, Exhaustive: r.Exhaustive,
		States: r.States, Forgets: r.Forgets, Actions: r.Actions, InnerActions: r.InnerActions, Budgets: r.Budgets, Sums: r.Sums, Coverage: r.Coverage, OutDegree: r.OutDegree, Deadlocks: r.Deadlocks, Cut: r.Cut, Graph: r.Graph,
		Run: report.Run{Store: r.Store, Workers: r.Workers, Beyond: r.Beyond, Values: r.Values, CollisionProbability: r.CollisionProbability,
			Bottlenecks: strings.Join(r.Bottlenecks, "\n"), Files: r.Files, PackedBytes: r.PackedBytes, PackedBits: r.PackedBits, Encoding: strings.Join(r.Encoding, "\n"),
			StoreBytes: r.StoreBytes, Seconds: r.Elapsed.Seconds(), PeakMemory: r.PeakMemory, Memory: r.Memory, Checkpoint: r.Checkpoint, Kept: r.Kept},
	}
}

// settings words the values in the order in which the model lists them. Notable
// are the variant, the bounds that are not 0, and what is not as the variant has
// it by itself: also what another value brought along.
func (e *Entry) settings(set map[string]string, constants []model.Constant, values model.Values) ([]report.Setting, error) {
	key := e.Variants().Key()
	own, err := ownValues(e, set, true)
	if err != nil {
		return nil, err
	}
	out := make([]report.Setting, len(constants))
	for i, c := range constants {
		v := values[c.Name]
		bound := !c.Switch && c.Choices == nil
		notable := key == "" || c.Name == key || c.Text(v) != own[c.Name] || c.Text(v) != c.Default || bound && v != 0
		notable = notable || hasOtherMode(e, set, c)
		out[i] = report.Setting{Name: c.Name, Text: c.Text(v), Notable: notable && !c.NotThere && !e.Profile(nil).IsTuning(c.Name)}
	}
	return out, nil
}

// ownValues are those that the variant in set has by itself, with or without
// those of what has no meaning there.
func ownValues(e *Entry, set map[string]string, all bool) (map[string]string, error) {
	named := map[string]string{}
	for name, value := range set {
		if name == e.Variants().Key() || e.Variants().Selects(name) {
			named[name] = value
		}
	}
	list, err := e.Constants(named)
	if err != nil {
		return nil, err
	}
	own := map[string]string{}
	for _, c := range list {
		if all || !c.NotThere {
			own[c.Name] = c.Default
		}
	}
	return own, nil
}

// Notable are the settings that make the run what it is; a model built with
// them is the same.
func Notable(settings []report.Setting) map[string]string {
	out := map[string]string{}
	for _, s := range settings {
		if s.Notable {
			out[s.Name] = s.Text
		}
	}
	return out
}

// Replay takes the steps of f again on the model that it is of.
func (e *Entry) Replay(f *traces.File) (_ *Replayed, err error) {
	defer e.guard(&err)
	m, values, err := e.buildFor(f)
	if err != nil {
		return nil, err
	}
	r, err := traces.ReplaySystem(m, f)
	if err != nil {
		return nil, err
	}
	choices := func(i int) []traces.Choice {
		list, err := traces.ChoicesSystem(m, r, f, i)
		if err != nil && err != budget.Err(m.Budget.Context()) { // The command reports the end of its budget.
			panic(ErrorOf(err))
		}
		return list
	}
	named := func(i int) (_ *traces.NamedState, err error) {
		defer e.guard(&err)
		return traces.NamedSystem(m, r, f, i)
	}
	out := &Replayed{Broken: r.Broken, Witness: r.Witness, Choices: choices, Named: named}
	out.Selections = func() (_ [][]schedule.Want, err error) {
		defer e.guard(&err)
		return schedule.Selections(m.Labelled(), r.Path)
	}
	if spell := e.language.Spell; spell != nil {
		out.Commands = func() (_ []schedule.Command, err error) {
			defer e.guard(&err)
			return spell(m, values, &r.Path)
		}
	}
	if drive := e.language.Drive; drive != nil {
		out.Drive = func(about schedule.Course) (_ string, err error) {
			defer e.guard(&err)
			return drive(m, values, &r.Path, about)
		}
	}
	return out, nil
}

// SameState reports whether a schedule of this model can go to other.
func (e *Entry) SameState(other *Entry) bool {
	return e.template.Layout == other.template.Layout
}

// Compare takes the schedule of f to other rules: those of another model
// with the same kind of state (or of this one) under set.
func (e *Entry) Compare(f *traces.File, other *Entry, set map[string]string, names [2]string) (_ *traces.Comparison, err error) {
	defer e.guard(&err)
	if !e.SameState(other) {
		return nil, fmt.Errorf("registry: %s and %s have different state types, so a trace of one cannot be replayed on the other", other.Name(), e.Name())
	}
	a, recorded, err := e.buildFor(f)
	if err != nil {
		return nil, err
	}
	b, values, err := other.build(set, f.Without)
	if err != nil {
		return nil, err
	}
	c, err := traces.CompareSystem(a, f, b, names)
	if err != nil {
		return nil, err
	}
	if p, found := b.Property(f.Property.Name); found && len(p.Needs) > 0 && f.Verdict == model.Violated && !c.Broken[1] {
		constants, err := other.Constants(set)
		if err != nil {
			return nil, err
		}
		original, err := e.Constants(f.Constants)
		if err != nil {
			return nil, err
		}
		earlier, _ := unmetNeeds(a, p.Name, original, recorded)
		if lacks := newlyUnmet(earlier, model.Unmet(constants, values, p.Needs)); len(lacks) > 0 {
			c.Caveat = "the property is vacuous without " + strings.Join(lacks, " and ")
		}
	}
	traces.RecoverSystem(c, func(constants map[string]string) (*transition.System, error) {
		m, _, err := other.build(collect.Merged(set, constants), nil)
		return m, err
	})
	c.Constants = set
	traces.AttachSystems(c, e.template.Build, other.template.Build)
	return c, nil
}
