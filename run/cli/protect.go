package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/run/cli/outfile"
	"mc/run/explore"
	"mc/run/internal/filetree"
	"mc/run/suite"
	"mc/traces"
)

// fileWriter is a command that writes files. Its plan is checked before it runs.
type fileWriter interface{ files() outfile.Plan }

// protect refuses a command whose outputs would replace a file that it must keep.
func (w *world) protect(command any) error {
	c, ok := command.(fileWriter)
	if !ok {
		return nil
	}
	w.files = c.files()
	w.files.Streams = w.streams
	return w.files.Check()
}

// protectInputs repeats the check of protect for inputs that another input names,
// such as the configuration and the imports of a TLA+ module.
func (w *world) protectInputs(paths []string) error {
	plan := w.files
	plan.Inputs = paths
	return plan.Check()
}

// protectSources protects the TLA+ files that a trace refers to.
func (w *world) protectSources(f *traces.File) error {
	if f.Source == nil {
		return nil
	}
	source, err := f.Source.Find()
	if err != nil {
		source = f.Source
	}
	var paths []string
	for _, file := range source.Files {
		paths = append(paths, file.Path)
	}
	return w.protectInputs(paths)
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
func (c *replayCommand) files() outfile.Plan      { return singleOutput("", c.Trace) }
func (c *showCommand) files() outfile.Plan        { return singleOutput(c.Output, c.Trace) }
func (c *simulateCommand) files() outfile.Plan    { return singleOutput(c.Output, c.Spec) }

func (c *certNewCommand) files() outfile.Plan {
	return withRunDir(singleOutput(c.Output, c.Spec), c.Dir)
}

func (c *certDiffCommand) files() outfile.Plan {
	// An operand is a file name, or a spec followed by constants.
	inputs := append(strings.Fields(c.A+" "+c.B), c.A, c.B)
	return withRunDir(singleOutput(c.Output, inputs...), c.Dir)
}

func (c *validateCommand) files() outfile.Plan {
	return outfile.Plan{Outputs: []string{c.Output}, Inputs: c.Paths, Logs: c.Paths}
}

func (c *matrixCommand) files() outfile.Plan {
	plan := singleOutput(c.Output, c.Specs...)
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
		names, _ := fs.Glob(explore.Site(), "*") // The pattern is valid.
		for _, name := range append(names, "mc.wasm", "wasm_exec.js") {
			plan.Outputs = append(plan.Outputs, filepath.Join(c.Output, name))
		}
	}
	return plan
}

func (c *checkCommand) files() outfile.Plan {
	plan := c.filesFor(nil)
	for _, name := range c.Specs {
		plan.Inputs = append(plan.Inputs, entryPaths(filetree.List(filepath.Join(name, suite.SavedIn), ".json"))...)
	}
	return plan
}

// filesFor returns the plan of a check, including the files that -o DIR/ writes for
// the loaded specs. It omits a suite's saved traces, which -o DIR/ is meant to update.
func (c *checkCommand) filesFor(plans []plan) outfile.Plan {
	files := withRunDir(singleOutput(c.Output, c.Specs...), c.Dir)
	for _, p := range plans {
		files.Inputs = append(files.Inputs, p.spec.Sources...)
	}
	if c.manyTraces() {
		files.Outputs, files.Dirs = nil, []string{c.Output}
		seen := map[string]bool{} // outputsWritable reports duplicate spec names.
		for _, p := range plans {
			if name := p.spec.Name; !seen[name] {
				seen[name] = true
				files.Outputs = append(files.Outputs, c.traceFile(name, "json"), c.traceFile(name, "html"))
			}
		}
	}
	files.Outputs = append(files.Outputs, c.reportFiles()...)
	if slices.Contains(c.Report, "github") {
		files.Outputs = append(files.Outputs, os.Getenv(stepSummary))
	}
	if c.looking != nil {
		files.Inputs = append(files.Inputs, c.looking.File)
	}
	return files
}
