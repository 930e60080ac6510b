package replay

// This file collects the facts with which a deck or an HTML report introduces a trace.

import (
	"cmp"
	"context"

	"mc/internal/check/load"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/render"
)

// Background names the mode or the release of a trace, and the guarantee that it violates.
func Background(l *load.Loader, f *traces.File) (b render.Background) {
	if subject := Subject(l, f); subject != f.Spec.Name && subject != f.Model {
		b.Subject = subject
	}
	if catalog, _ := l.ModesOf(f.Model); catalog != nil {
		guarantee, _ := catalog.GuaranteeOf(cmp.Or(f.Violation, f).Property.Name)
		b.Guarantee = guarantee.Text
	}
	return b
}

// AddFix adds the fix of f to b, unless c shows another change. The argument as is the version that c compares, if any.
// A later version can include the fix, which then has the same effect in the same step. The comparison may be nil.
func AddFix(ctx context.Context, l *load.Loader, f *traces.File, c *traces.Comparison, as string, b *render.Background) {
	if c == nil {
		b.Fix = f.Closed
		return
	}
	if catalog, _, _ := l.Modes(); catalog != nil && catalog.Mode(as) != nil {
		b.Design = catalog.Mode(as).Heading
	}
	fix := WithFix(ctx, l, cmp.Or(f.Violation, f))
	if fix == nil {
		return
	}
	own, shown := explanation.Compare(fix), explanation.Compare(c)
	isSameChange := fix.Names[1] == c.Names[1]
	step := shown.FixStep
	if isSameChange || step > 0 && own.FixStep == step && own.Table.Steps[step].Outcomes == shown.Table.Steps[step].Outcomes {
		b.Fix = f.Closed
	}
}
