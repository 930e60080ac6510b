package matrix

import (
	"context"
	"errors"
	"maps"
	"slices"

	"mc/model"
	"mc/traces"
)

// trials turn keys of one cell and look whether its claim still breaks.
type trials struct {
	f      *filling
	row    *Row
	column Column
	cell   *task // as it is

	constants []model.Constant
	own       map[string]string // the row's own keys, as they close
	keys      []Turned          // that may be turned
	mixer     *mixer
	found     []*traces.File // ways to break the claim
}

// newTrials is for one violated cell.
func newTrials(f *filling, r *Row, c Column) (*trials, error) {
	t := &trials{f: f, row: r, column: c}
	var err error
	if t.cell, err = prepare(r, c); err != nil {
		return nil, err
	}
	if t.constants, err = t.cell.entry.Constants(t.cell.job.Set); err != nil {
		return nil, err
	}
	t.own, _ = f.Owners.of(r)
	t.keepLaterFixes()
	bases := []map[string]string{t.cell.job.Set}
	for _, one := range r.Entry.Variants().All() {
		if there, err := r.under(Column{Name: one.Name}); err == nil {
			bases = append(bases, there.Set)
		}
	}
	t.mixer = newMixer(t.cell.entry, t.cell.values, bases)
	return t, nil
}

// try is the verdict when keys are turned. That a known way to break the claim
// still does is seen without a search. Keys that have no meaning without others
// are turned only with these.
func (t *trials) try(ctx context.Context, set []int) (Cell, error) {
	set = t.meaningful(set)
	if len(set) == 0 {
		return t.cell.cell, nil
	}
	mixed := t.mixture(set)
	if reason := t.row.lacks(mixed.values); reason != "" {
		return Cell{Verdict: NotApplicable, Reason: reason}, nil
	}
	one := t.row.task(t.column, t.cell.entry, mixed.set, t.cell.job.Options.MaxStates)
	one.settle(mixed.values)
	if before, known := t.f.known(one.key); known && before.Verdict == Holds {
		return before, nil
	}
	// The replays come first, because a known counterexample may be deeper than the search.
	for _, f := range t.found {
		c, err := one.entry.Compare(f, one.entry, mixed.set, [2]string{})
		if errors.As(err, new(*traces.Divergence)) {
			return Cell{Verdict: Violated}, err
		} else if err != nil || c.Broken[1] || c.Caveat != "" && f.Loop == nil {
			return Cell{Verdict: Violated}, nil
		}
	}
	return t.search(ctx, one)
}

// search returns the verdict of a trial, from the cache if possible. It repeats a cached
// violation whose trace is unknown, so that a cell's cause does not depend on other cells.
func (t *trials) search(ctx context.Context, one *task) (Cell, error) {
	before, known := t.f.known(one.key)
	if one.trace = t.f.way(one.key); known && (before.Verdict != Violated || one.trace != nil) {
		t.learn(one)
		return before, nil
	}
	err := t.f.search(ctx, one)
	if err == nil {
		t.learn(one)
		return one.cell, nil
	}
	var kept *KeepError
	if errors.As(err, &kept) || ctx.Err() != nil {
		return Cell{}, err
	}
	// The model may be unable to run a mixture of versions.
	return Cell{Verdict: NotApplicable, Reason: err.Error()}, nil
}

// learn keeps a way to break the claim. The file has all constants by name: a
// trial may give a key the value that its variant has.
func (t *trials) learn(one *task) {
	if one.trace != nil {
		way := *one.trace
		way.Constants = maps.Clone(one.job.Set)
		t.found = append(t.found, &way)
	}
}

// mixture returns the cell's constants with the keys at the given indexes changed, or nil if the model rejects them.
func (t *trials) mixture(set []int) *mixture {
	changes := map[string]string{}
	for _, i := range slices.Sorted(slices.Values(set)) { // If two keys name one constant, the later key wins.
		changes[t.keys[i].Key] = t.keys[i].Value
	}
	return t.mixer.with(changes)
}

// meaningful are those of some keys that can be turned together: a key may need
// another to have a meaning.
func (t *trials) meaningful(set []int) []int {
	if t.mixture(set) != nil {
		return set
	}
	var some []int
	for more := true; more; {
		more = false
		for _, i := range set {
			if slices.Contains(some, i) {
				continue
			}
			if t.mixture(append(slices.Clone(some), i)) != nil {
				some, more = append(some, i), true
			}
		}
	}
	slices.Sort(some)
	return some
}

// applicable returns the changes of a fix, except those to a rule that another change removes.
// The model rejects any value for such a rule.
func (t *trials) applicable(fix []int) ([]Turned, error) {
	constants, err := t.cell.entry.Constants(t.mixture(fix).set)
	if err != nil {
		return nil, err
	}
	var changes []Turned
	for _, i := range fix {
		isRemoved := func(c model.Constant) bool { return c.Name == t.keys[i].Key && c.NotThere }
		if !slices.ContainsFunc(constants, isRemoved) {
			changes = append(changes, t.keys[i])
		}
	}
	return changes, nil
}

// known is a verdict that was found before, now or by an earlier run.
func (f *filling) known(key string) (c Cell, known bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if t, planned := f.cells[key]; planned {
		return t.cell, true
	}
	if c, known = f.tried[key]; !known && f.Cache.Get(key, &c) {
		f.tried[key], known = c, true
	}
	return c, known
}

// search runs a task and keeps its verdict.
func (f *filling) search(ctx context.Context, t *task) error {
	if err := f.perform(ctx, t); err != nil {
		return err
	}
	f.mu.Lock()
	f.tried[t.key] = t.cell
	if t.trace != nil {
		f.ways[t.key] = copyTrace(t.trace)
	}
	f.mu.Unlock()
	return nil
}

// way is how a claim was found to break by a search of this run; nil if by none.
func (f *filling) way(key string) *traces.File {
	f.mu.Lock()
	defer f.mu.Unlock()
	return copyTrace(f.ways[key])
}

// findTrace sets the result and the trace of a task. It searches only if no search of this run has found them.
func (f *filling) findTrace(ctx context.Context, t *task) error {
	if t.trace = f.way(t.key); t.trace == nil {
		return f.search(ctx, t)
	}
	t.cell, _ = f.known(t.key)
	return nil
}

// copyTrace returns a copy that one worker can replay, which annotates its steps. The trace may be nil.
func copyTrace(trace *traces.File) *traces.File {
	if trace == nil {
		return nil
	}
	copied := *trace
	copied.Steps = slices.Clone(trace.Steps)
	return &copied
}
