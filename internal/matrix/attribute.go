package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"mc/internal/check/cache"
	"mc/internal/check/diagnose"
	"mc/internal/check/suite"
	"mc/model"
	"mc/model/profile/wording"
	"mc/traces"
)

// Attribution identifies the cause of each counterexample by replaying it with known
// fixes. This is much cheaper than the exhaustive trials that Options.Owners requests.
type Attribution struct {
	record func() (*Record, error)
	owners func() (*Owners, error)
}

// NewAttribution prepares the attribution of rows. It reads the suite only on demand.
func NewAttribution(s *suite.Suite, rows []Row) *Attribution {
	return &Attribution{
		record: sync.OnceValues(func() (*Record, error) { return NewRecord(s) }),
		owners: sync.OnceValues(func() (*Owners, error) { return NewOwners(s, rows) }),
	}
}

// attribute sets the cause of a violated cell. A recorded cause takes precedence.
func (f *filling) attribute(ctx context.Context, r *Row, c Column, cell *Cell) error {
	t, err := prepare(r, c)
	if err != nil {
		return err
	}
	defer f.ended(t)
	if r.Entry.Variants().Key() == "" {
		return nil // Each version is a separate model, so no constant enables a fix.
	}
	key := cache.Key([]any{"attribution", t.key, r.Spec.Name, r.Spec.Hash})
	if f.Cache.Get(key, cell) {
		return nil
	}
	record, err := f.Attribution.record()
	if err != nil {
		return err
	}
	if old, ok := record.cell(r, c); ok && old.Credit != "" && cell.same(old) {
		cell.Credit, cell.Closed = old.Credit, old.Closed
		return nil
	}
	if err := f.findTrace(ctx, t); err != nil || t.trace == nil {
		return err
	}
	if err := f.replayFixes(ctx, r, t, cell); err != nil {
		return err
	}
	if cell.Unattributed && r.Fairness != "" {
		if err := f.searchWithOwnFix(ctx, r, c, cell); err != nil {
			return err
		}
	}
	if err := f.Cache.Put(key, cell); err != nil {
		return &KeepError{err}
	}
	return nil
}

// searchWithOwnFix attributes a cycle that no single fix removes. The version may have a second stall,
// so the searches combine the row's fix with the rules by which its spec avoids other bugs.
func (f *filling) searchWithOwnFix(ctx context.Context, r *Row, c Column, cell *Cell) (err error) {
	searches := &filling{Options: f.Options, tried: map[string]Cell{}, ways: map[string]*traces.File{}}
	if searches.Owners, err = f.Attribution.owners(); err != nil {
		return err
	}
	t, err := newTrials(searches, r, c)
	if err != nil {
		return err
	}
	if cell.Closed, err = t.closedBy(ctx, t.ofSpec()); cell.Closed != nil {
		cell.Credit, cell.Unattributed = t.credited(cell.Closed), false
	}
	return err
}

// replayFixes diagnoses a cell's counterexample. The row's own fix is the first candidate.
// A row that cites no ticket claims no cause, so only mc's findings are candidates for it.
func (f *filling) replayFixes(ctx context.Context, r *Row, t *task, cell *Cell) error {
	constants, err := t.entry.Constants(t.job.Set)
	if err != nil {
		return err
	}
	cites, owners := len(wording.Refs(r.Spec.Refs)) > 0, &Owners{}
	if cites {
		if owners, err = f.Attribution.owners(); err != nil {
			return err
		}
	}
	trial := &trials{f: &filling{Options: Options{Owners: owners}}, row: r, cell: t, constants: constants}
	trial.own, _ = owners.of(r)
	trial.keepLaterFixes()

	c, candidates := trial.candidates()
	candidates = slices.DeleteFunc(candidates, func(fix diagnose.Fix) bool {
		costly := r.Fairness != "" && !c.IsLikely(fix) // A cycle needs a complete search.
		return fix.Kind != diagnose.Finding && (!cites || costly)
	})
	if keys := trial.ownKeys(); len(keys) > 0 {
		candidates = slices.Insert(candidates, 0, preferredFix(keys, r.Spec.Refs))
	}
	d, err := diagnose.Diagnose(ctx, c, slices.Values(candidates))
	if err != nil || d == nil || d.Changes() == nil {
		cell.Unattributed = cites
		return cmp.Or(err, ctx.Err())
	}
	changes := d.Changes()
	omitsOwnFix := len(trial.ownKeys()) > 0 && credited(trial.keysOf(slices.Concat(changes, d.Further.Set))) == Other
	if omitsOwnFix && r.Fairness == "" {
		d = cmp.Or(firstOfSeveralFixes(ctx, c, candidates), d)
	}
	if credited(trial.keysOf(d.Further.Set)) != Other { // The same faults also reach the row's own bug.
		changes = slices.Concat(d.Changes(), d.Further.Set)
	}
	cell.Closed = &Closed{Keys: trial.keysOf(trial.withoutIdle(changes)), Replayed: true}
	cell.Credit = trial.credited(cell.Closed)
	return ctx.Err()
}

// firstOfSeveralFixes returns the first fix that stops a trace, even if it leaves another bug, or nil.
// A redesign that suffices alone would hide that the row's bug is one of several.
func firstOfSeveralFixes(ctx context.Context, c diagnose.Counterexample, candidates []diagnose.Fix) *diagnose.Diagnosis {
	candidates = slices.DeleteFunc(slices.Clone(candidates), func(f diagnose.Fix) bool { return f.Kind != diagnose.Released })
	for i := range candidates {
		candidates[i].Preferred = true
	}
	d, _ := diagnose.Diagnose(ctx, c, slices.Values(candidates)) // The first diagnosis has replayed the trace.
	return d
}

// withoutIdle drops the changes that have no effect in the row's scenario, so that they earn no credit.
// A fix that is a whole design can have such changes.
func (t *trials) withoutIdle(changes []diagnose.Value) []diagnose.Value {
	return slices.DeleteFunc(slices.Clone(changes), func(change diagnose.Value) bool {
		set := maps.Clone(t.cell.job.Set)
		for _, other := range changes {
			if other != change {
				set[other.Name] = other.Text
			}
		}
		constants, err := t.cell.entry.Constants(set)
		if err != nil { // Another change relies on this one.
			return false
		}
		values, err := model.Resolve(constants, set)
		return err == nil && slices.ContainsFunc(constants, func(c model.Constant) bool {
			return c.Name == change.Name && len(model.Unmet(constants, values, c.Needs)) > 0
		})
	})
}

// candidates returns the cell's counterexample with the fixes that mc check would try.
func (t *trials) candidates() (diagnose.Counterexample, []diagnose.Fix) {
	trace := *t.cell.trace // Rows with the same search share a trace.
	trace.Spec.Name, trace.Spec.Refs = t.row.Spec.Name, t.row.Spec.Refs
	c := diagnose.Counterexample{Entry: t.cell.entry, Trace: &trace}
	return c, diagnose.Candidates(c, t.f.Owners.bugs(c.Entry.Name()))
}

// keysOf labels the changes of a fix. The row's own come first.
func (t *trials) keysOf(changes []diagnose.Value) []Turned {
	var closed Closed
	for _, v := range changes {
		closed.Keys = append(closed.Keys, Turned{Key: v.Name, Value: v.Text})
	}
	t.label(&closed)
	slices.SortStableFunc(closed.Keys, ownFirst)
	return closed.Keys
}

func preferredFix(keys []Turned, tickets []string) diagnose.Fix {
	fix := diagnose.Fix{Kind: diagnose.Released, Tickets: tickets, Preferred: true}
	for _, k := range keys {
		fix.Rules.Set = append(fix.Rules.Set, diagnose.Value{Name: k.Key, Text: k.Value})
	}
	return fix
}

// keepLaterFixes treats a row's fix as applied if a later choice has replaced it in the
// cell's version. Going back to the older mechanism would not be a fix.
func (t *trials) keepLaterFixes() {
	t.own = maps.Clone(t.own)
	for _, c := range t.constants {
		if fix, ok := t.own[c.Name]; ok && diagnose.Superseded(t.row.Entry.Variants(), c, fix, t.cell.values[c.Name]) {
			t.own[c.Name] = t.cell.values[c.Name]
		}
	}
}
