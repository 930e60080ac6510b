package assess

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestWorkLimit(t *testing.T) {
	for name, c := range map[string]struct {
		options Options
		used    uint64
		states  uint64
		timeout time.Duration
		spent   string
	}{
		"the default ignores the clock": {states: 1000},
		"the last search is smaller":    {used: 59_999_900, states: 100},
		"the states are spent":          {used: 60_000_000, spent: statesSpent},
		"larger searches raise it":      {options: Options{States: 20_000_000}, used: 60_000_000, states: 1000},
		"a timeout replaces it":         {options: Options{Timeout: 3 * time.Hour}, used: 1 << 40, states: 1000, timeout: 2 * time.Hour},
		"the timeout has passed":        {options: Options{Timeout: time.Minute}, spent: timeOver},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorkLimit(c.options)
			w.used = c.used
			time.Sleep(time.Hour)
			if states, timeout, spent := w.next(1000); states != c.states || timeout != c.timeout || spent != c.spent {
				t.Errorf("%s: got %d, %v, %q; want %d, %v, %q", name, states, timeout, spent, c.states, c.timeout, c.spent)
			}
		})
	}
}
