package cmdbase

import (
	"cmp"
	"slices"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/report/judge"
)

// FileWriter is a command that writes files. Its plan is checked before it runs.
type FileWriter interface{ Files() outfile.Plan }

// Protect declares the files of a command and checks its outputs. The declared inputs
// allow an early refusal. Package fileguard adds every file that the command opens.
func (env *Environment) Protect(command any) error {
	if c, ok := command.(FileWriter); ok {
		env.Files = c.Files()
	}
	env.Files.Streams = env.Streams
	fileguard.Protect(env.Files.Inputs...)
	if err := cmp.Or(env.checkOutputs(), env.reserveStdout()); err != nil {
		return err
	}
	// The check has passed, so an output in a log directory is an earlier trace.
	if len(env.Files.Logs) > 0 {
		fileguard.AllowUpdate(env.Files.Outputs...)
	}
	return nil
}

// reserveStdout sends the results of the command to standard error if an output is "-".
func (env *Environment) reserveStdout() error {
	switch isTaken, err := outfile.TakesStdout(env.Files.Outputs); {
	case !isTaken, env.JSON && env.Files.JSONIsFormat:
		return err
	case env.JSON:
		return exit.Usage(`--json and the output "-" both write to standard output; remove --json, or name a file`)
	}
	env.printResultsTo(env.Streams[1])
	return nil
}

// checkOutputs checks the outputs of the command against the inputs known so far.
func (env *Environment) checkOutputs() error {
	if err := env.Files.Check(); err != nil {
		return exit.WithCode(err, judge.Usage)
	}
	return nil
}

// SingleOutput returns the plan of a command with one output. An input that is a
// directory stands for the YAML files below it.
func SingleOutput(output string, inputs ...string) outfile.Plan {
	plan := outfile.Plan{Outputs: []string{output}, Inputs: slices.Clone(inputs)}
	for _, input := range inputs {
		if IsDirectory(input) {
			plan.Inputs = append(plan.Inputs, entryPaths(filetree.YAML(input))...)
		}
	}
	return plan
}

func entryPaths(entries []filetree.Entry) (paths []string) {
	for _, entry := range entries {
		paths = append(paths, entry.Path)
	}
	return paths
}

// WithRunDir adds a run directory to a plan.
func WithRunDir(plan outfile.Plan, dir string) outfile.Plan {
	plan.RunDir = dir
	return plan
}
