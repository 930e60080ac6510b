package cli

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/filetree"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/report/judge"
	"mc/internal/teaching/web"
)

// fileWriter is a command that writes files. Its plan is checked before it runs.
type fileWriter interface{ files() outfile.Plan }

// protect declares the files of a command and checks its outputs. The declared inputs
// allow an early refusal. Package fileguard adds every file that the command opens.
func (env *environment) protect(command any) error {
	if c, ok := command.(fileWriter); ok {
		env.files = c.files()
	}
	env.files.Streams = env.streams
	fileguard.Protect(env.files.Inputs...)
	if err := cmp.Or(env.checkOutputs(), env.reserveStdout()); err != nil {
		return err
	}
	// The check has passed, so an output in a log directory is an earlier trace.
	if len(env.files.Logs) > 0 {
		fileguard.AllowUpdate(env.files.Outputs...)
	}
	return nil
}

// reserveStdout sends the results of the command to standard error if an output is "-".
func (env *environment) reserveStdout() error {
	switch isTaken, err := outfile.TakesStdout(env.files.Outputs); {
	case !isTaken, env.json && env.files.JSONIsFormat:
		return err
	case env.json:
		return usage(`--json and the output "-" both write to standard output; remove --json, or name a file`)
	}
	env.printResultsTo(env.streams[1])
	return nil
}

// checkOutputs checks the outputs of the command against the inputs known so far.
func (env *environment) checkOutputs() error {
	if err := env.files.Check(); err != nil {
		return exit.WithCode(err, judge.Usage)
	}
	return nil
}

// singleOutput returns the plan of a command with one output. An input that is a
// directory stands for the YAML files below it.
func singleOutput(output string, inputs ...string) outfile.Plan {
	plan := outfile.Plan{Outputs: []string{output}, Inputs: slices.Clone(inputs)}
	for _, input := range inputs {
		if isDirectory(input) {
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

func withRunDir(plan outfile.Plan, dir string) outfile.Plan {
	plan.RunDir = dir
	return plan
}

func (c *benchCommand) files() outfile.Plan       { return singleOutput(c.Profile, c.Specs...) }
func (c *graphCommand) files() outfile.Plan       { return singleOutput(c.Output, c.Spec, c.Around) }
func (c *learnLessonCommand) files() outfile.Plan { return singleOutput(c.Output) }
func (c *runShowCommand) files() outfile.Plan     { return withRunDir(singleOutput(c.Output), c.Dir) }
func (c *shardShowCommand) files() outfile.Plan   { return withRunDir(singleOutput(c.Output), c.Dir) }
func (c *replayCommand) files() outfile.Plan      { return singleOutput(c.Output, c.Trace) }
func (c *showCommand) files() outfile.Plan {
	if c.Source {
		return singleOutput(c.Output)
	}
	if isDirectory(c.Output) {
		return outfile.Plan{Inputs: []string{c.Trace}, Dirs: []string{c.Output}}
	}
	return singleOutput(c.Output, c.Trace)
}

func (c *simulateCommand) files() outfile.Plan { return singleOutput(c.Output, c.Spec) }

func (c *certNewCommand) files() outfile.Plan {
	return withRunDir(singleOutput(c.Output, c.Spec), c.Dir)
}

func (c *certDiffCommand) files() outfile.Plan {
	// An operand is a file name, or a spec followed by constants.
	inputs := append(strings.Fields(c.A+" "+c.B), c.A, c.B)
	plan := withRunDir(singleOutput(c.Output, inputs...), c.Dir)
	plan.JSONIsFormat = true
	return plan
}

func (c *validateCommand) files() outfile.Plan {
	return outfile.Plan{Outputs: []string{c.Output}, Inputs: c.Paths, Logs: c.Paths}
}

func (c *matrixCommand) files() outfile.Plan {
	plan := singleOutput(c.Output, c.Specs...)
	plan.JSONIsFormat = true
	if isDirectory(c.Output) {
		plan.Outputs = []string{filepath.Join(c.Output, "index.html")}
		pages, _ := fs.Glob(os.DirFS(c.Output), "*.html") // The pattern is valid.
		for _, page := range pages {
			plan.Possible = append(plan.Possible, filepath.Join(c.Output, page))
		}
	}
	return plan
}

func (c *exploreCommand) files() outfile.Plan {
	plan := singleOutput(c.Output)
	if c.Engine != "" {
		plan.Inputs = []string{c.Engine, filepath.Join(filepath.Dir(c.Engine), "wasm_exec.js")}
	}
	if c.Output != "" && isDirectory(c.Output) {
		names, _ := fs.Glob(web.Site(), "*") // The pattern is valid.
		for _, name := range append(names, web.EngineFile, "wasm_exec.js") {
			plan.Outputs = append(plan.Outputs, filepath.Join(c.Output, name))
		}
	}
	return plan
}
