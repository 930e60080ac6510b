package deadactions_test

import (
	"slices"
	"testing"

	"mc/internal/core"
	"mc/internal/result/deadactions"
)

func TestInnerActionsOfSeveralSearches(t *testing.T) {
	first := core.InnerActions{Dead: []string{"Dead", "Taken", "Costly"}, Undecided: []string{"Rare", "Open"}}
	second := core.InnerActions{Dead: []string{"Dead"}, Possible: []string{"Taken", "Rare"}, Undecided: []string{"Costly", "Open"}}
	if got := deadactions.StillDead(first, second); !slices.Equal(got, []string{"Dead"}) {
		t.Errorf("got the dead actions %v, want Dead", got)
	}
	if got := deadactions.Undecided([]core.InnerActions{first, second}); !slices.Equal(got, []string{"Open", "Costly"}) {
		t.Errorf("got the undecided actions %v, want Open and Costly", got)
	}
}
