package cli

import (
	"testing"
	"testing/fstest"
	"time"

	"mc/run/cli/form"
)

func TestTimeoutReplacesTheStateGuard(t *testing.T) {
	w := &world{}
	w.Specs.Files = fstest.MapFS{
		"guard.yaml": {Data: []byte("name: guard\nmodel: m\nlimits: {states: 50000000}\n")},
		"bound.yaml": {Data: []byte("name: bound\nmodel: m\nlimits: {states: 100}\n")},
	}
	hour := form.Span(time.Hour)
	for _, c := range []struct {
		spec   string
		edited bool
		flags  checkCommand
		want   uint64
	}{
		{"guard", false, checkCommand{}, 50_000_000},
		{"guard", false, checkCommand{Timeout: hour}, 0},
		{"guard", false, checkCommand{Timeout: hour, MaxStates: 7}, 7},
		{"guard", true, checkCommand{Timeout: hour}, 50_000_000},
		{"bound", false, checkCommand{Timeout: hour}, 100},
	} {
		spec, err := w.Embedded(c.spec)
		if err != nil {
			t.Fatal(err)
		}
		if c.edited {
			spec.Hash = "edited"
		}
		if got := c.flags.options(w, spec).MaxStates; got != c.want {
			t.Errorf("%s (edited: %t, timeout: %v): limit %d, want %d", c.spec, c.edited, c.flags.Timeout, got, c.want)
		}
	}
}
