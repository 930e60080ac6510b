package load

import (
	"context"
	"slices"

	"mc/internal/base/filetree"
	"mc/internal/check/suite"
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
		if m := t.Entry.Module(); m != nil && m.System().Source.HiddenInputs {
			l.Notifyf("counting %s as changed, because only its search shows which files it reads", t.Spec.Name)
			changed = append(changed, t)
			continue
		}
		inputs := append([]string{files[i]}, t.Spec.Sources...)
		for _, control := range t.Controls {
			inputs = append(inputs, control.Spec.Sources...)
		}
		slices.Sort(inputs)
		for _, file := range slices.Compact(inputs) {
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
