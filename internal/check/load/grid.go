package load

// This file resolves the grid of a spec.

import (
	"context"
	"slices"
	"strings"

	"mc/internal/check/specfile"
	"mc/internal/report"
	"mc/internal/report/warning"
	"mc/internal/tla"
)

// Point is one search of a spec's grid.
type Point struct {
	Set     []report.Key
	Runtime tla.Runtime // the point may read these options through TLCGet, even if its spec does not

	// Load resolves the spec with the point's constants, and warns in log. A check often ends before its last point.
	// The target has only the named controls, because each control loads the model again.
	Load func(ctx context.Context, log *warning.Log, controls ...string) (Target, error)
}

// gridOf returns the points that agree with the overrides. An override does not replace a
// point's value, because the properties may hold only for the listed combinations.
func (l *Loader) gridOf(t Target, unresolved *specfile.Spec) (points []Point) {
	if len(t.Overrides.Goal)+len(t.Overrides.Expect) > 0 { // These flags ask about one search.
		return nil
	}
	given, _ := ParseAssignments("", t.Overrides.Set) // The target has accepted them.
	differs := func(k report.Key) bool {
		value, ok := given[k.Name]
		return ok && strings.Join(strings.Fields(value), "") != strings.Join(strings.Fields(k.Value), "")
	}
	// Only the spec's own search prints, writes files and saves its progress.
	quiet := *l
	quiet.Suite.Print, quiet.Suite.Loaded, quiet.Suite.Runtime.AllowWrite = nil, nil, false
	quiet.Search.Dir, quiet.Search.Resume, quiet.Search.Checkpoint, quiet.Search.Result = "", false, 0, ""
	quiet.WithControls, quiet.waiting = false, nil
	for _, set := range unresolved.Grid {
		if slices.ContainsFunc(set, differs) {
			continue
		}
		points = append(points, Point{set, quiet.Suite.Runtime, func(ctx context.Context, log *warning.Log, controls ...string) (Target, error) {
			point := t
			point.Spec, point.Warnings = unresolved.Clone(), log
			point.Spec.Grid = nil
			for _, k := range set {
				point.Spec.Set[k.Name] = k.Value
			}
			selected := point.Spec.Clone()
			selected.Controls = slices.DeleteFunc(slices.Clone(selected.Controls), func(c specfile.Control) bool { return !slices.Contains(controls, c.Name) })
			err := quiet.resolve(ctx, &point)
			if err == nil {
				point.Controls, err = quiet.resolveControls(quiet.SuiteWith(ctx), &point, selected)
			}
			return point, err
		}})
	}
	return points
}
