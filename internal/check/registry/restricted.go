package registry

// This file runs the searches of packages restrict and faircycle.

import (
	"context"

	"mc/explorer"
	"mc/explorer/faircycle"
	"mc/model"
	"mc/model/transition"
	"mc/model/transition/restrict"
	"mc/traces"
)

// searchReduced runs a job whose method is not Ordinary. isCoarse says that the search has merged some actions into others.
func searchReduced(ctx context.Context, m *transition.System, job Job) (r *explorer.Result[transition.State], isCoarse bool, err error) {
	switch o := job.Options; job.Method {
	case FairCycles:
		result, err := faircycle.Check(ctx, m, o)
		return result.Result, result.IsCoarse, err
	case Coarse:
		o.Search = transition.CoarseSearch
		r, err = explorer.CheckSystem(ctx, m, o)
		return r, m.MergesActions(o.Check), err
	case Restricted:
		r, err = searchRestricted(ctx, m, o)
	default:
		r, err = searchAfterPrefix(ctx, m, job)
	}
	return r, false, err
}

// searchRestricted gives each property either a trace of m, which may not be the shortest, or the verdict inconclusive.
func searchRestricted(ctx context.Context, m *transition.System, o explorer.Options) (*explorer.Result[transition.State], error) {
	restricted, err := restrict.New(m, o.Symmetry)
	if err != nil {
		return nil, err
	}
	r, err := explorer.CheckSystem(ctx, restricted.System, explorer.Options{Search: explorer.Guided, Workers: 1,
		Check: o.Check, SupersededBy: o.SupersededBy, MaxStates: o.MaxStates, Timeout: o.Timeout, Memory: o.Memory, Progress: o.Progress})
	if err != nil {
		return nil, err
	}
	r.Verdict, r.Complete, r.Exhaustive, r.Actions = model.Inconclusive, false, false, nil
	for i := range r.Properties {
		p := &r.Properties[i]
		property, _ := m.Property(p.Name)
		if p.Path != nil {
			if p.Path, err = restricted.Unfold(p.Path); err != nil {
				return nil, err
			}
			p.Path = decidingPrefix(m, property, p.Path)
		}
		if p.Path == nil {
			p.Verdict, p.Witness, p.Run = model.Inconclusive, "", nil
			continue
		}
		for before := -1; len(p.Path.Steps) != before; {
			before = len(p.Path.Steps)
			shorter, err := traces.MinimizeSystem(m, p.Name, p.Path, traces.MinimizeOptions{States: 1})
			if err != nil {
				return nil, err
			}
			p.Path = &shorter.Path
		}
		if _, why := m.DecidedAt(property, *p.Path); why != nil {
			p.Witness = why.Error()
		}
		if p.Verdict == model.Violated {
			r.Verdict = model.Violated
		}
	}
	return r, nil
}

// searchAfterPrefix checks liveness properties in the runs of [restrict.Prefixed].
// Each counterexample is one of m. It has no witness, because the recorded trace supplies that.
func searchAfterPrefix(ctx context.Context, m *transition.System, job Job) (_ *explorer.Result[transition.State], err error) {
	var prefixed *restrict.Prefixed
	switch job.Method {
	case AfterReplication:
		prefixed, err = restrict.AfterReplication(m)
	case AfterActions:
		prefixed, err = restrict.AfterActions(m, job.Prefix)
	default:
		prefixed, err = restrict.AfterLastFault(m, job.Prefix)
	}
	if err != nil {
		return nil, err
	}
	result, err := faircycle.Check(ctx, prefixed.System, job.Options)
	if err != nil {
		return nil, err
	}
	r := result.Result
	for i := range r.Properties {
		if p := &r.Properties[i]; p.Run != nil {
			p.Run.Lasso, p.Witness = prefixed.Unfold(p.Run.Lasso), ""
		}
	}
	return r, nil
}

// decidingPrefix returns the longest prefix of a path whose end decides p, or nil. A step of the restricted
// model stands for several steps, of which an action property may reject an earlier one, or none.
func decidingPrefix(m *transition.System, p *transition.Property, path *transition.Path) *transition.Path {
	for n := len(path.Steps); n >= 0 && p.Kind != model.Deadlock; n-- {
		if decided, _ := m.DecidedAt(p, prefix(*path, n)); decided {
			return new(prefix(*path, n))
		}
	}
	return nil
}
