package warning

import (
	"slices"
	"strings"
	"testing"
)

func TestLogKeepsResultsApart(t *testing.T) {
	var shown []string
	command := New(func(text string) { shown = append(shown, text) })
	first, second := command.Part(), command.Part()
	point := first.Part()
	first.Warn("shared")
	second.Warn("shared")
	point.Add(Warning{Kind: Module, Message: "point"})
	command.Warn("flag")
	second.Warn("flag")
	for name, c := range map[string]struct {
		got  []string
		want string
	}{
		"shown":   {shown, "shared point flag"},
		"command": {command.Texts(), "shared point flag"},
		"first":   {first.Texts(), "flag shared point"},
		"second":  {second.Texts(), "shared flag"},
	} {
		if got := strings.Join(c.got, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	if len(first.OfModule()) != 0 || len(point.OfModule()) != 1 {
		t.Errorf("the cache would store %v for the spec and %v for its point", first.OfModule(), point.OfModule())
	}
}

func TestHeldWarningsWaitForTheirRelease(t *testing.T) {
	var shown []string
	whole := New(func(text string) { shown = append(shown, text) })
	first, second, skipped := whole.Part(), whole.Part(), whole.Part()
	skipped.Warn("loaded")
	for _, part := range []*Log{first, second, skipped} {
		part.Hold()
	}
	skipped.Warn("searched in vain")
	second.Part().Warn("second")
	first.Release()
	first.Warn("first")
	second.Release()
	skipped.Drop()
	if want := []string{"loaded", "first", "second"}; !slices.Equal(shown, want) || !slices.Equal(skipped.Texts(), want[:1]) {
		t.Errorf("shown: %q; of the skipped part: %q", shown, skipped.Texts())
	}
}
