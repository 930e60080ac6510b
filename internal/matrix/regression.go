package matrix

import (
	"cmp"
	"context"
	"slices"

	"mc/internal/check/diagnose/known"
	"mc/model"
)

// enablesBug reports whether a change, other than the row's own fix, removes a protection.
func (t *trials) enablesBug(k Turned) bool {
	return t.own[k.Key] != k.Value && slices.ContainsFunc(t.constants, func(c model.Constant) bool {
		return c.Name == k.Key && known.Protects(t.row.Entry.Variants(), c, k.Was)
	})
}

// closedByFixes is closedBy, except that its result never enables a bug.
func (t *trials) closedByFixes(ctx context.Context, keys []Turned) (*Closed, error) {
	closed, err := t.closedBy(ctx, keys)
	if closed == nil || err != nil {
		return nil, err
	}
	if slices.ContainsFunc(closed.Keys, t.enablesBug) {
		return t.closedBy(ctx, slices.DeleteFunc(keys, t.enablesBug))
	}
	if closed.Or = slices.DeleteFunc(closed.Or, t.enablesBug); len(closed.Or) == 0 {
		closed.Or = nil
	}
	return closed, nil
}

// closedByReverting tries the switches in which a release differs from its base protocol,
// first alone and then with each proposed fix. It finds a cause that the release introduced,
// even if every later release violates the property too.
func (t *trials) closedByReverting(ctx context.Context, proposed []Turned) (*Closed, error) {
	release, _, _ := t.row.Entry.Variants().Find(cmp.Or(t.column.As, t.column.Name))
	if release.Of == "" {
		return nil, nil
	}
	base, err := prepare(t.row, Column{Name: release.Of})
	if err != nil {
		return nil, err
	}
	keys := slices.DeleteFunc(t.news(base, false), t.enablesBug)
	if len(keys) == 0 {
		return nil, nil
	}
	closed, err := t.closedBy(ctx, keys)
	for i := 0; i < len(proposed) && closed == nil && err == nil; i++ {
		closed, err = t.closedBy(ctx, append(slices.Clone(keys), proposed[i]))
	}
	return closed, err
}
