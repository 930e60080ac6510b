package check

// This file has the tests that a model must pass before a result cites a theorem, which is about a TLA+ module.

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"strings"

	"mc/explorer/simulate"
	"mc/internal/base/program"
	"mc/internal/check/load"
)

// The number of seeded walks that must pass at the size of a request, and their bound on each event that no theorem limits.
const citedWalks, walkedEvents = 20_000, "7"

// ObjectionToText returns a sentence that says how the module among the files, or the model, differs from what was proved, or "".
func ObjectionToText(q load.Target, files fs.FS) string {
	return q.Scenario.Catalog.ObjectionToText(files, q.Entry, q.System(), q.Job.Set, q.Job.Options.Check)
}

// ObjectionOfWalks returns a sentence that says why random walks of the model do not confirm the theorem, or "".
func ObjectionOfWalks(ctx context.Context, q load.Target) (string, error) {
	s := q.Scenario
	job, args := q.Job, s.Args(s.Option(""))
	job.Set = maps.Clone(job.Set)
	for _, b := range s.Catalog.Bounds {
		args = append(args, s.Option("set"), b.Name+"="+walkedEvents)
		job.Set[b.Name] = walkedEvents
	}
	walks, err := q.Entry.Walk(ctx, job, simulate.Options{Seed: 1, Walks: citedWalks, Swarm: true, StopAtFirst: true, Check: job.Options.Check, Workers: job.Options.Workers})
	switch {
	case err != nil:
		return "", err
	case walks.Broken():
		return fmt.Sprintf("mc cites no theorem, because a random walk of the model with more session expirations violates %s. Search those bounds:\n  %s check %s",
			walks.Trace().Name, program.Name(), strings.Join(args, " ")), nil
	case walks.Walks < citedWalks:
		return "mc cites no theorem, because its random walks of the model did not finish.", nil
	}
	return "", nil
}
