package load

import (
	"testing"
	"testing/fstest"
	"time"

	"mc/explorer"
	"mc/internal/check/suite"
)

func TestTimeoutReplacesTheStateGuard(t *testing.T) {
	host := Host{Suite: suite.Suite{Specs: suite.Specs{Files: fstest.MapFS{
		"guard.yaml": {Data: []byte("name: guard\nmodel: m\nlimits: {states: 50000000}\n")},
		"bound.yaml": {Data: []byte("name: bound\nmodel: m\nlimits: {states: 100}\n")},
	}}}}
	for _, c := range []struct {
		spec, edit string
		search     explorer.Options
		want       uint64
	}{
		{"guard", "", explorer.Options{}, 50_000_000},
		{"guard", "", explorer.Options{Timeout: time.Hour}, 0},
		{"guard", "", explorer.Options{Timeout: time.Hour, MaxStates: 7}, 7},
		{"guard", "# edited\n", explorer.Options{Timeout: time.Hour}, 50_000_000},
		{"bound", "", explorer.Options{Timeout: time.Hour}, 100},
	} {
		spec, err := host.Suite.Embedded(c.spec)
		if err != nil {
			t.Fatal(err)
		}
		spec.Text, spec.Check = spec.Text+c.edit, []string{} // The target has no model to supply default properties.
		target := &Target{Spec: spec, Origin: OriginOf(host.Suite.Specs, spec)}
		if got := New(host, Request{Search: c.search}).job(target).Options.MaxStates; got != c.want {
			t.Errorf("%s (edit %q, timeout %v): limit %d, want %d", c.spec, c.edit, c.search.Timeout, got, c.want)
		}
	}
}
