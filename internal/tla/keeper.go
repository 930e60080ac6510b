package tla

// This file lets a command drop a specification that it does not need at the moment.

import (
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unique"
	"weak"

	"mc/internal/base/budget"
	"mc/internal/base/sourcefs"
	"mc/internal/tla/effect"
	"mc/internal/tla/source"
	"mc/model/transition"
)

// keeper implements transition.ModuleCache.
type keeper struct {
	mutex  sync.Mutex
	held   *Spec              // nil after a release
	recent weak.Pointer[Spec] // the latest copy, which its Systems keep alive
	recipe *recipe            // nil until the first release

	positions map[string]Position // set at the first release at the latest
}

// Get implements transition.ModuleCache.
func (k *keeper) Get() (any, error) { return k.spec() }

func (k *keeper) spec() (*Spec, error) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	return k.current()
}

// current is spec for a caller that holds the lock.
func (k *keeper) current() (*Spec, error) {
	if k.held != nil {
		return k.held, nil
	}
	if s := k.recent.Value(); s != nil {
		return s, nil
	}
	s, err := k.recipe.load()
	k.recent = weak.Make(s)
	return s, err
}

// Hold implements transition.ModuleCache.
func (k *keeper) Hold() {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	k.held, _ = k.current() // The next use reports the error.
}

// Definition implements transition.ModuleCache.
func (k *keeper) Definition(name string) (file string, line int) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if k.positions == nil {
		k.positions = k.held.positions()
	}
	return k.positions[name].File, k.positions[name].Line
}

// Release implements transition.ModuleCache.
func (k *keeper) Release() { k.release((*Spec).dependsOnlyOnSources) }

// Discard implements transition.ModuleCache.
func (k *keeper) Discard() { k.release((*Spec).canReadDataAgain) }

func (k *keeper) release(isAllowed func(*Spec) bool) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if k.held == nil || !isAllowed(k.held) {
		return
	}
	if k.recipe == nil {
		k.recipe, k.positions = k.held.newRecipe(), k.held.positions()
	}
	k.held, k.recent = nil, weak.Pointer[Spec]{}
}

// dependsOnlyOnSources reports whether another load of the same text gives an equivalent Spec.
func (s *Spec) dependsOnlyOnSources() bool {
	effects, _ := s.program.Uses()
	return effects&^effect.Print == 0
}

// mustRepeatAssumptions reports whether another load has to evaluate the assumptions. They can set a register,
// or evaluate a constant that would otherwise print during the search. No load repeats a command or a write.
func (s *Spec) mustRepeatAssumptions() bool {
	effects, _ := s.program.Uses()
	return effects&(effect.Print|effect.Register) != 0 && effects&(effect.Write|effect.Run) == 0
}

// canReadDataAgain reports whether every data file is a regular file. A second read of a pipe could block.
func (s *Spec) canReadDataAgain() bool {
	return !slices.ContainsFunc(s.dataFiles(), func(f transition.SourceFile) bool {
		info, err := sourcefs.Stat(f.Path)
		return err != nil || !info.Mode().IsRegular()
	})
}

// A recipe is what remains of a released Spec. It has the text of the files, so later edits have no effect.
type recipe struct {
	path    string
	options Options
	texts   map[string]unique.Handle[string] // by path; the specs of a suite often share their modules

	loadTime           time.Duration
	budget             *budget.Budget
	repeatsAssumptions bool
	skippedAssumptions []transition.SourceWarning
}

func (s *Spec) newRecipe() *recipe {
	r := &recipe{path: s.path, options: s.options, texts: map[string]unique.Handle[string]{},
		loadTime: s.loadTime, budget: s.budget.Load(), repeatsAssumptions: s.mustRepeatAssumptions(), skippedAssumptions: s.skippedAssumptions}
	for path, file := range s.read {
		r.texts[path] = unique.Make(file.Text)
	}
	return r
}

// load loads the specification again. It prints nothing, writes no file and runs no command.
func (r *recipe) load() (*Spec, error) {
	s := &Spec{path: r.path, options: r.options, hasCheckedAssumptions: !r.repeatsAssumptions}
	o := &s.options
	o.Context, o.Runtime.AllowWrite, o.Runtime.AllowExec = nil, false, false
	var loaded atomic.Bool
	defer loaded.Store(true)
	o.Print = printAfter(&loaded, o.Print)
	if err := s.load(r.readFile); err != nil {
		return nil, err
	}
	s.loadTime, s.skippedAssumptions = r.loadTime, r.skippedAssumptions
	s.budget.Store(r.budget)
	return s, nil
}

func (r *recipe) readFile(path string) (*source.File, error) {
	text, exists := r.texts[path]
	if !exists {
		return nil, fs.ErrNotExist
	}
	return source.NewFile(path, []byte(text.Value())), nil
}

// printAfter returns a function that discards its text until loaded is set. It returns nil for a nil print.
func printAfter(loaded *atomic.Bool, print func(string)) func(string) {
	if print == nil {
		return nil
	}
	return func(text string) {
		if loaded.Load() {
			print(text)
		}
	}
}
