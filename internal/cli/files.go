package cli

// This file declares the files that each command reads and writes.

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"mc/internal/cli/cmdbase"
	"mc/internal/cli/outfile"
	"mc/internal/teaching/web"
)

func (c *benchCommand) Files() outfile.Plan       { return cmdbase.SingleOutput(c.Profile, c.Specs...) }
func (c *graphCommand) Files() outfile.Plan       { return cmdbase.SingleOutput(c.Output, c.Spec, c.Around) }
func (c *learnLessonCommand) Files() outfile.Plan { return cmdbase.SingleOutput(c.Output) }
func (c *runShowCommand) Files() outfile.Plan {
	return cmdbase.WithRunDir(cmdbase.SingleOutput(c.Output), c.Dir)
}
func (c *shardShowCommand) Files() outfile.Plan {
	return cmdbase.WithRunDir(cmdbase.SingleOutput(c.Output), c.Dir)
}
func (c *replayCommand) Files() outfile.Plan { return cmdbase.SingleOutput(c.Output, c.Trace) }
func (c *showCommand) Files() outfile.Plan {
	if c.Source {
		return cmdbase.SingleOutput(c.Output)
	}
	if cmdbase.IsDirectory(c.Output) {
		return outfile.Plan{Inputs: []string{c.Trace}, Dirs: []string{c.Output}}
	}
	return cmdbase.SingleOutput(c.Output, c.Trace)
}

func (c *simulateCommand) Files() outfile.Plan { return cmdbase.SingleOutput(c.Output, c.Spec) }

func (c *certNewCommand) Files() outfile.Plan {
	return cmdbase.WithRunDir(cmdbase.SingleOutput(c.Output, c.Spec), c.Dir)
}

func (c *certDiffCommand) Files() outfile.Plan {
	// An operand is a file name, or a spec followed by constants.
	inputs := append(strings.Fields(c.A+" "+c.B), c.A, c.B)
	plan := cmdbase.WithRunDir(cmdbase.SingleOutput(c.Output, inputs...), c.Dir)
	plan.JSONIsFormat = true
	return plan
}

func (c *validateCommand) Files() outfile.Plan {
	return outfile.Plan{Outputs: []string{c.Output}, Inputs: c.Paths, Logs: c.Paths}
}

func (c *matrixCommand) Files() outfile.Plan {
	plan := cmdbase.SingleOutput(c.Output, c.Specs...)
	plan.JSONIsFormat = true
	if cmdbase.IsDirectory(c.Output) {
		plan.Outputs = []string{filepath.Join(c.Output, "index.html")}
		pages, _ := fs.Glob(os.DirFS(c.Output), "*.html") // The pattern is valid.
		for _, page := range pages {
			plan.Possible = append(plan.Possible, filepath.Join(c.Output, page))
		}
	}
	return plan
}

func (c *exploreCommand) Files() outfile.Plan {
	plan := cmdbase.SingleOutput(c.Output)
	if c.Engine != "" {
		plan.Inputs = []string{c.Engine, filepath.Join(filepath.Dir(c.Engine), "wasm_exec.js")}
	}
	if c.Output != "" && cmdbase.IsDirectory(c.Output) {
		names, _ := fs.Glob(web.Site(), "*") // The pattern is valid.
		for _, name := range append(names, web.EngineFile, "wasm_exec.js") {
			plan.Outputs = append(plan.Outputs, filepath.Join(c.Output, name))
		}
	}
	return plan
}
