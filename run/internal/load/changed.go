package load

import (
	"context"

	"mc/run/internal/filetree"
	"mc/run/suite"
)

// ChangedSince returns the targets whose files have changed since a Git revision. A change
// to Go source can affect any model, so it selects all targets, and filtered is false.
func (l *Loader) ChangedSince(ctx context.Context, revision string, targets []Target) (changed []Target, filtered bool, err error) {
	var files []string
	for _, t := range targets {
		files = append(files, filetree.Existing(t.Spec.File()))
	}
	changes := suite.Changes{Since: revision}
	source, err := changes.Source(ctx, files)
	if err != nil {
		return nil, false, err
	}
	if source != "" {
		l.Notifyf("checking all specs because the source file %s has changed since %s", source, revision)
		return targets, false, nil
	}
	for i, t := range targets {
		for _, file := range append([]string{files[i]}, t.Spec.Sources...) {
			differs, err := changes.Changed(ctx, file)
			if err != nil {
				return nil, false, err
			}
			if differs {
				changed = append(changed, t)
				break
			}
		}
	}
	l.Notifyf("%d of %d specs have changed since %s", len(changed), len(targets), revision)
	return changed, true, nil
}
