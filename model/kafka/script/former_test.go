package script

import (
	"strings"
	"testing"
)

func TestFormerWordingStillMatches(t *testing.T) {
	fill := strings.NewReplacer("%s", "b2", "%d", "3", "%q", `"x"`).Replace
	for _, r := range rewordings {
		if got, want := formerWording(fill(r.current)), fill(r.former); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
