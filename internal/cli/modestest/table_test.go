package modestest

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"mc/explorer"
	"mc/internal/test/testtier"
)

var selected = flag.String("cells", "", "run the cells whose name, failure/mode/modifiers, matches this regular expression")

// A cell is one failure in one mode, under some modifiers. The exported methods serve the template.
type cell struct {
	failure   *failure
	mode      *mode
	modifiers []*modifier
}

func (c cell) Is(names ...string) bool { return slices.Contains(names, c.failure.name) }

func (c cell) Has(name string) bool {
	return slices.ContainsFunc(c.modifiers, func(m *modifier) bool { return m.name == name })
}

func (c cell) Stops() bool {
	return slices.ContainsFunc(c.modifiers, func(m *modifier) bool { return m.stops })
}

func (c cell) IsInfinite() bool {
	return c.Has("interrupt") || slices.ContainsFunc(c.modifiers, func(m *modifier) bool { return m.pause > 0 })
}

func (c cell) Ballast() string { return c.mode.ballast }

func (c cell) String() string { return c.failure.name + "/" + c.mode.name + "/" + c.modifierNames() }

func (c cell) modifierNames() string {
	var names []string
	for _, m := range c.modifiers {
		names = append(names, m.name)
	}
	return strings.Join(names, "+")
}

// exists reports whether the command of the cell has all of its modifiers.
func (c cell) exists() bool {
	return !slices.ContainsFunc(c.modifiers, func(m *modifier) bool {
		_, has := m.flags[c.mode.command]
		return !has || m.name == "interrupt" && runtime.GOOS == "windows"
	})
}

// flags returns the flags of the mode, and then those of the modifiers, which override them.
func (c cell) flags() string {
	list := c.mode.flags
	for _, m := range c.modifiers {
		list += " " + m.flags[c.mode.command]
	}
	if c.Has("goal") && c.failure.check != "" { // Otherwise the goal replaces the properties of the configuration.
		list += " --check " + c.failure.check
		if c.Has("continue") {
			list += "," + decoy
		}
	}
	return list
}

// allowed returns the acceptable outcomes of a cell.
func (c cell) allowed() []outcome {
	list := []outcome{reported}
	if c.failure.isControl() {
		list = []outcome{passed}
		if c.Stops() {
			list = nil
		}
	}
	if c.mayStop() {
		list = append(list, incomplete)
	}
	if c.mayRefuse() {
		list = append(list, refused)
	}
	return list
}

// mayStop reports whether the check may end before it has found the failure.
func (c cell) mayStop() bool {
	// With effects, a depth-first search cannot expand a state again at a lower level.
	skips := c.Has("effect") && slices.Contains(c.mode.words, explorer.DepthFirst)
	switch {
	case skips && c.failure.isControl():
		return true
	case c.Has("max-depth"):
		return skips || c.failure.isControl() || c.failure.hasLiveness() || c.failure.hasPostcondition()
	case c.Is("postcondition") && !c.Has("goal") && (c.Has("stopAfter") || c.Has("exit")): // TLC evaluates a postcondition after both.
		return false
	}
	return c.Stops() || c.Ballast() != "" && (c.failure.hasLiveness() || c.failure.hasPostcondition()) || // These need memory.
		c.Has("goal") && c.failure.check == "" && !c.Has("continue") && c.mode.command != simulate
}

// mayRefuse reports whether the cell has a feature that some modes lack. Every mode must check the other cells.
func (c cell) mayRefuse() bool {
	return c.mode.special || slices.ContainsFunc(c.mode.lacks, func(name string) bool {
		return c.Has(name) || c.Is(name) || name == "liveness" && c.failure.hasLiveness() || name == "postcondition" && c.failure.hasPostcondition()
	})
}

// isEssential reports whether the quick tier runs a cell whatever its mode is.
func (c cell) isEssential() bool {
	switch {
	case c.mode.slow || c.modifiers == nil:
		return c.modifiers == nil
	case c.mode.command == simulate && c.modifierNames() == "continue+memory": // The exit code of the violation does not show the limit.
		return c.Is("none")
	case c.Stops():
		return len(c.modifiers) == 1 && c.Is("none", "postcondition")
	}
	return slices.Contains([]string{"symmetry+constraint", "view+continue", "effect", "goal"}, c.modifierNames())
}

// cells returns the table. The full tier has every combination of modifiers. The quick tier has
// the essential cells, and runs each other set of one or two modifiers in a few rows and modes.
func cells(t *testing.T) (list []cell) {
	size := testtier.Pick(2, len(features)+1)
	all, pattern := testtier.Full(), regexp.MustCompile(*selected)
	columns := modes()
	useless := map[*mode]bool{} // A mode that refuses the plainest cell needs no modifiers.
	for _, m := range columns {
		useless[m] = m.special && newSession(t, cell{&failures[0], m, nil}).run().outcome == refused
	}
	for i, set := range combinations(t, size) {
		for k := range failures {
			var row []cell
			for _, m := range columns {
				if c := (cell{&failures[k], m, set}); c.exists() && (!useless[m] || set == nil && (all || k == 0)) {
					row = append(row, c)
				}
			}
			for j, c := range row {
				sampled := j == (i+k)%len(row) && (i/3+k)%3 == 0
				if (all || c.isEssential() || sampled) && pattern.MatchString(c.String()) {
					list = append(list, c)
				}
			}
		}
	}
	return list
}

func TestTable(t *testing.T) {
	testtier.Long(t)
	const mostShown = 3
	var (
		mutex  sync.Mutex
		counts = map[outcome]int{}
		wrong  []string
	)
	// Each command allocates megabytes, and keeps nothing. GOGC keeps mc from changing the setting.
	t.Setenv("GOGC", "800")
	defer debug.SetGCPercent(debug.SetGCPercent(800))
	table := cells(t)
	runCell := func(c cell) {
		s := newSession(t, c)
		defer os.RemoveAll(filepath.Dir(s.module))
		r := s.run()
		mutex.Lock()
		defer mutex.Unlock()
		counts[r.outcome]++
		if slices.Contains(c.allowed(), r.outcome) {
			return
		}
		if wrong = append(wrong, fmt.Sprintf("%v: mc %s (exit code %d)", c, r.outcome, r.code)); len(wrong) <= mostShown {
			t.Errorf("%v: mc %s, want one of %q\n%s%s%s", c, r.outcome, c.allowed(), c.files()["M.tla"], c.files()["M.cfg"], &s.log)
		}
	}
	// An interrupt reaches every running command. The cells with stopAfter mostly wait.
	alone := func(c cell) bool { return c.Has("interrupt") }
	runAll(table, 1, runCell, alone)
	runAll(table, 32, runCell, func(c cell) bool { return !alone(c) && c.Has("stopAfter") })
	runAll(table, 4, runCell, func(c cell) bool { return !alone(c) && !c.Has("stopAfter") })

	for _, o := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("in %d cells, mc %s", counts[o], o)
	}
	if slices.Sort(wrong); len(wrong) > 0 {
		t.Errorf("%d of %d cells are wrong; to run some of them, add -cells PATTERN:\n%s", len(wrong), len(table), strings.Join(wrong, "\n"))
	}
}

// TestBallastNeedsTheDisk checks that the states of the modes with ballast do not fit in memory.
func TestBallastNeedsTheDisk(t *testing.T) {
	testtier.Long(t)
	for _, m := range modes() {
		if m.ballast == "" {
			continue
		}
		s := newSession(t, cell{&failures[0], m, nil})
		if runCheck(s, m.flags).outcome != incomplete || s.run().hashed != (m.name == "disk hashed") {
			t.Errorf("%s: the search does not use the disk as intended\n%s", m.name, &s.log)
		}
	}
}

// runAll runs the chosen cells in the given number of goroutines.
func runAll(table []cell, goroutines int, run func(cell), chosen func(cell) bool) {
	var wg sync.WaitGroup
	queue := make(chan cell)
	for range goroutines {
		wg.Go(func() {
			for c := range queue {
				run(c)
			}
		})
	}
	for _, c := range table {
		if chosen(c) {
			queue <- c
		}
	}
	close(queue)
	wg.Wait()
}
