package tlc

// This file writes the walks of -simulate file=PREFIX.

import (
	"fmt"
	"strings"
	"sync"

	"mc/internal/base/fileguard"
	"mc/model/transition"
)

// walkFile returns the file of a walk. TLC numbers the walks of each worker separately.
func (r *run) walkFile(walk uint64) string {
	return fmt.Sprintf("%s_%d_%d", r.walkPrefix, walk%uint64(r.workers), walk/uint64(r.workers))
}

// walkWriter returns the function that writes the walks. Naming a step evaluates the next-state action
// again, which must not affect the simulation, so each worker has a second System for that.
func (r *run) walkWriter() func(*transition.System, uint64, *transition.Path) error {
	if !r.canRepeatSteps() {
		return r.writeWalk
	}
	var seconds sync.Map
	return func(sys *transition.System, walk uint64, path *transition.Path) error {
		second, known := seconds.Load(sys)
		if !known {
			for earlier := range seconds.Range {
				if earlier.(*transition.System).SideData != sys.SideData { // The simulation has replaced that table of values.
					seconds.Delete(earlier)
				}
			}
			worker := sys.ForWorker()
			worker.StopWith(r.ctx)
			second = worker
			seconds.Store(sys, second)
		}
		return r.writeWalk(second.(*transition.System), walk, path)
	}
}

// canRepeatSteps reports whether a second evaluation gives the same steps and changes nothing.
func (r *run) canRepeatSteps() bool { return r.system.Effects == nil && !r.system.Source.Draws }

// writeWalk writes the states of a walk as the definitions of a module. A step that
// cannot be repeated has the name of its action, without arguments.
func (r *run) writeWalk(sys *transition.System, walk uint64, path *transition.Path) error {
	var text strings.Builder
	name, states := r.walkFile(walk), 0
	add := func(step transition.Subaction, s transition.State) {
		fields := sys.Source.Unabbreviated(s.Ptr())
		r.sortVariables(fields)
		states++
		fmt.Fprintf(&text, "\\* %s\nSTATE_%d == \n%s\n\n", label(step), states, formatState(fields))
	}
	fmt.Fprintf(&text, "---------------- MODULE %s -----------------\n", name)
	add(transition.Subaction{Name: r.outline.Init.Name, Range: r.outline.Init.Body}, path.Start)
	before := path.Start
	for _, step := range path.Steps {
		if step.After == before { // TLC omits stuttering steps.
			continue
		}
		rule := sys.Rules[step.Action.Rule].Name
		action := transition.Subaction{Name: rule, Range: r.action(rule).Body}
		if r.canRepeatSteps() {
			if named, found := sys.Source.SubactionTo(before.Ptr(), step.After.Ptr()); found {
				action = named
			}
		}
		add(action, step.After)
		before = step.After
	}
	text.WriteString("=================================================\n")
	return fileguard.WriteBytes(name, []byte(text.String()))
}
