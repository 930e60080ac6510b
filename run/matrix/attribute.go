package matrix

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"mc/internal/wording"
	"mc/model"
	"mc/run/cache"
	"mc/run/internal/diagnose"
	"mc/run/suite"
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
	if planned := f.cells[t.key]; planned != nil && planned.trace != nil {
		t.cell, t.trace = planned.cell, planned.trace
	} else if err := f.search(ctx, t); err != nil || t.trace == nil {
		return err
	}
	if err := f.replayFixes(ctx, r, t, cell); err != nil {
		return err
	}
	if err := f.Cache.Put(key, cell); err != nil {
		return &KeepError{err}
	}
	return nil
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

	c, searchable := diagnose.Counterexample{Entry: t.entry, Trace: t.trace}, t.script == nil && r.Fairness == ""
	others := slices.DeleteFunc(diagnose.Candidates(c, owners.bugs(t.entry.Name())), func(fix diagnose.Fix) bool {
		return fix.Kind != diagnose.Finding && (!cites || !searchable || fix.Specs == nil || fix.Kind == diagnose.Version)
	})
	var own []diagnose.Fix
	if keys := trial.ownKeys(); len(keys) > 0 {
		own = append(own, suspectedFix(keys))
	}
	d, err := diagnose.Diagnose(ctx, c, slices.Values(slices.Concat(own, others, trial.citedFix())))
	if err != nil || d == nil {
		cell.Unattributed = cites
		return cmp.Or(err, ctx.Err())
	}
	cell.Closed = &Closed{Replayed: true}
	for _, v := range d.Rules.Set {
		cell.Closed.Keys = append(cell.Closed.Keys, Turned{Key: v.Name, Value: v.Text})
	}
	trial.label(cell.Closed)
	cell.Credit = trial.credited(cell.Closed)
	return ctx.Err()
}

func suspectedFix(keys []Turned) diagnose.Fix {
	fix := diagnose.Fix{Suspected: true}
	for _, k := range keys {
		fix.Rules.Set = append(fix.Rules.Set, diagnose.Value{Name: k.Key, Text: k.Value})
	}
	return fix
}

// citedFix returns the part of the row's fix that the spec cites, as a list of at most one
// candidate. A setting of the scenario is dropped if it does not apply with the fix.
func (t *trials) citedFix() []diagnose.Fix {
	keys := slices.DeleteFunc(t.ownKeys(), func(k Turned) bool {
		return !slices.ContainsFunc(k.Refs, func(ref string) bool { return slices.Contains(t.row.Spec.Refs, ref) })
	})
	if len(keys) == 0 {
		return nil
	}
	fix := suspectedFix(keys)
	// The spec may switch off another cause of the same violation, which the cell's version has.
	set := t.row.Spec.Constants()
	for _, c := range t.constants {
		if value, ok := set[c.Name]; ok && c.Role == model.OfVariant && value != t.cell.values[c.Name] {
			fix.Further = append(fix.Further, suspectedFix([]Turned{{Key: c.Name, Value: value}}))
		}
	}
	for _, dropped := range append([]Turned{{}}, t.ofScenario()...) {
		fix.Constants = maps.Clone(t.cell.job.Set)
		for _, k := range keys {
			fix.Constants[k.Key] = k.Value
		}
		delete(fix.Constants, dropped.Key)
		if _, err := t.cell.entry.Vocabulary(fix.Constants); err == nil {
			return []diagnose.Fix{fix}
		}
	}
	return nil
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
