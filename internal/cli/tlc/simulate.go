package tlc

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"mc/explorer/simulate"
	"mc/internal/report"
	"mc/model"
)

func (r *run) runSimulation(ctx context.Context) (exit int, err error) {
	if r.graph != nil {
		return 0, errors.New("a simulation has no state graph; remove -dump")
	}
	job := r.job()
	o := simulate.Options{Seed: uint64(r.seed), Walks: simulate.LastWalk, Depth: r.depth, Timeout: r.stopAfter, Memory: r.memory,
		Workers: r.workers, Check: job.Options.Check, StopAtFirst: true, KeepGoing: r.continues, Actions: simulate.ActionFirst}
	if r.walks > 0 {
		o.Walks = min(r.walks, o.Walks/uint64(r.workers)) * uint64(r.workers)
	}
	o.Progress = func(walks, steps uint64) {
		if r.progressDue() {
			r.printWalks(walks, steps)
		}
	}
	if r.walkPrefix != "" {
		o.Visit = r.walkWriter()
	}
	s, stopped := r.entry.Walk(ctx, job, o)
	if s == nil {
		return 0, stopped
	}
	for _, walked := range s.Properties {
		if p := (report.Property{Name: walked.Name, Kind: walked.Kind, Part: walked.Part, Witness: walked.Witness, Trace: walked.Trace}); walked.Found && exit == 0 {
			if own := r.printViolation(p); r.endsSimulation(p, walked.Step) {
				exit = own
			}
		}
	}
	if stopped != nil {
		exit = cmp.Or(exit, r.printError(stopped))
	} else if s.Inconclusive != "" && !s.Interrupted {
		exit = r.printInconclusive(s)
	}
	if p := s.Trace(); p != nil {
		err = r.dumpTrace(p.Trace)
	}
	if !r.printer.tool { // the form of TLC 1.7.4
		r.infof(codeSimulationReport, "Progress: %d states checked.", s.Walks+s.Steps)
	}
	r.printWalks(s.Walks, s.Steps)
	r.infof(codeSimulationSummary, "The number of states generated: %d\nSimulation using seed %d and aril 0", s.Walks+s.Steps, r.seed)
	return exit, err
}

// endsSimulation is endsRun for a violation at a step of a walk. Under -continue, TLC's
// simulator stops at an initial state that violates an invariant, but not at a deadlock.
func (r *run) endsSimulation(p report.Property, step int) bool {
	if p.Kind == model.Deadlock {
		return !r.continues
	}
	return step == 0 || r.endsRun(p)
}

// printInconclusive reports a simulation that checked no step. TLC accepts it, unless it checks
// for deadlock and finds a state whose successors the constraints exclude.
func (r *run) printInconclusive(s *report.Simulation) (exit int) {
	if s.Steps == 0 && s.Ended > 0 && slices.ContainsFunc(s.Properties, func(p report.Walked) bool { return p.Kind == model.Deadlock }) {
		r.errorf(codeGeneral, "The result is inconclusive, because %s. The constraints exclude every step.", s.Inconclusive)
		return exitOther
	}
	r.message(codeGeneral, warningMessage, "The simulation is incomplete, because "+s.Inconclusive+".")
	return 0
}

func (r *run) printWalks(walks, steps uint64) {
	if r.printer.tool {
		r.infof(codeSimulationReport, "Progress(%d) at %s: %d states generated, -1 distinct states found, -1 states left on queue.", walks, now(), walks+steps)
	} else {
		r.infof(codeSimulationReport, "Progress: %d states checked, %d traces generated", walks+steps, walks)
	}
}
