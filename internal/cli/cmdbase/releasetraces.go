package cmdbase

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"mc/internal/check"
	"mc/internal/check/load"
	"mc/internal/report"
)

// SaveBugs writes a trace and an HTML report to a directory for each bug of a release.
// The files are named after the fixes, so that a later run replaces only those of the same bug.
func (o TraceOutput) SaveBugs(ctx context.Context, l *load.Loader, r *report.Report) (err error) {
	if !o.IsDir() || !check.ListsBugs(r) {
		return nil
	}
	for i := range r.Causes {
		c := &r.Causes[i]
		var fix []string
		for _, k := range c.Keys {
			fix = append(fix, k.Name, k.Value)
		}
		name := fmt.Sprintf("%s-%s-%s", r.Subject.Name, r.Release.Release, cmp.Or(strings.Join(fix, "-"), fmt.Sprint("unknown-", i+1)))
		if c.File, err = o.saveFailure(ctx, l, name, c.Trace, false); err != nil {
			return err
		}
	}
	return nil
}
