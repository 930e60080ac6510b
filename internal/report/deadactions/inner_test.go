package deadactions_test

import (
	"slices"
	"testing"

	"mc/internal/report/deadactions"
	"mc/model/transition"
)

func TestInnerActionsOfSeveralSearches(t *testing.T) {
	first := transition.InnerActions{Dead: []string{"Dead", "Taken", "Costly"}, Undecided: []string{"Rare", "Open"}}
	second := transition.InnerActions{Dead: []string{"Dead"}, Possible: []string{"Taken", "Rare"}, Undecided: []string{"Costly", "Open"}}
	if got := deadactions.StillDead(first, second); !slices.Equal(got, []string{"Dead"}) {
		t.Errorf("got the dead actions %v, want Dead", got)
	}
	if got := deadactions.Undecided([]transition.InnerActions{first, second}); !slices.Equal(got, []string{"Open", "Costly"}) {
		t.Errorf("got the undecided actions %v, want Open and Costly", got)
	}
}
