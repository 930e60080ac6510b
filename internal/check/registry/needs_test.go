package registry

import (
	"slices"
	"testing"
)

func TestOnlyNewlyUnmetNeedsCount(t *testing.T) {
	type needs = []string
	for _, c := range []struct{ earlier, unmet, want needs }{
		{nil, needs{"reads"}, needs{"reads"}},
		{needs{"reads"}, needs{"reads"}, nil},
		{needs{"checkpoints"}, needs{"reads"}, needs{"reads"}},
		{needs{"retentions"}, needs{"retentions or deletes", "reads"}, needs{"reads"}},
		{needs{"retentions or deletes"}, needs{"retentions"}, nil},
		{needs{"flushes or controlled_shutdowns"}, needs{"process_crashes or controlled_shutdowns"}, needs{"process_crashes or controlled_shutdowns"}},
	} {
		if got := newlyUnmet(c.earlier, c.unmet); !slices.Equal(got, c.want) {
			t.Errorf("newlyUnmet(%q, %q) = %q, want %q", c.earlier, c.unmet, got, c.want)
		}
	}
}
