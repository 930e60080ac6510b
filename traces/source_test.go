package traces

import (
	"os"
	"testing"

	"mc/model/transition"
)

func TestChangedEnvironment(t *testing.T) {
	t.Setenv("MC_UNNAMED", "1")
	digestOf := func(entries ...string) map[string]string {
		return map[string]string{transition.WholeEnvironment: transition.EnvironmentDigest(entries)}
	}
	sys := &transition.System{Source: &transition.Source{Inputs: func() ([]transition.SourceFile, map[string]string) {
		return nil, digestOf("LIMIT=2")
	}}}
	for _, c := range []struct {
		name      string
		recorded  []string
		isChanged bool
	}{
		{"the same named variables", []string{"LIMIT=2"}, false},
		{"other named variables", []string{"LIMIT=3"}, true},
		{"the same environment, as 24e6c0f3 recorded it", os.Environ(), false},
		{"another environment, as 24e6c0f3 recorded it", append(os.Environ(), "MC_REMOVED=1"), true},
	} {
		if changed := (&Source{Environment: digestOf(c.recorded...)}).Changed(sys); (changed != nil) != c.isChanged {
			t.Errorf("%s: got the changes %q", c.name, changed)
		}
	}
}
