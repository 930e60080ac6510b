package cli

// This file holds the flags of TLA+ specifications.

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"mc/model/tla"
	"mc/run/specfile"
)

// moduleFlags select the files of a TLA+ specification.
type moduleFlags struct {
	Config  string   `placeholder:"FILE" help:"TLC configuration file for a TLA+ module. Default: the .cfg file with the same name as the module."`
	Library []string `sep:"none" placeholder:"DIR" help:"Also search this directory for the modules that a TLA+ module imports. Repeatable."`
}

// libraries returns the directories of --library, which may be lists as in PATH.
func (f *moduleFlags) libraries() (dirs []string) {
	for _, list := range f.Library {
		dirs = append(dirs, filepath.SplitList(list)...)
	}
	return dirs
}

func (f *moduleFlags) apply(s *specfile.Spec) {
	if f.Config != "" {
		s.Config = configPath(f.Config, s.Model)
		s.Override("config", "--config "+f.Config)
	}
	if len(f.Library) > 0 {
		s.Library = slices.Concat(f.libraries(), s.Library)
		s.Override("library", "--library "+f.Library[0])
	}
}

// compileFlag turns off the compiler of TLA+ specifications.
type compileFlag struct {
	NoCompile bool `help:"Do not compile a TLA+ specification to flat states. The results are the same, but most searches are slower."`
}

// effectFlags control the operators of TLA+ specifications that have effects.
type effectFlags struct {
	AllowExec bool `help:"Let a TLA+ specification run commands, and write executable files, launchers, .git and the dotfiles of your home directory."`
}

// runtime returns the settings of a command that lets specifications write files.
func (f effectFlags) runtime(seed uint64, noDeadlock bool) tla.Runtime {
	return tla.Runtime{Seed: seed, AllowWrite: true, AllowExec: f.AllowExec, NoDeadlock: noDeadlock}
}

// configPath finds a configuration as TLC does: the extension is optional, and the
// path may be relative to the module.
func configPath(given, module string) string {
	for _, path := range []string{given, given + ".cfg"} {
		for _, candidate := range []string{path, filepath.Join(filepath.Dir(module), path)} {
			if onDiskOnly(candidate) != "" && !isDirectory(candidate) {
				return candidate
			}
		}
	}
	return given
}

func (f *moduleFlags) words() (words []string) {
	if f.Config != "" {
		words = append(words, "--config", quoted(f.Config))
	}
	for _, dir := range f.Library {
		words = append(words, "--library", quoted(dir))
	}
	return words
}

// tlcFlags maps TLC's options to mc's equivalents.
var tlcFlags = map[string]string{
	"-config": "--config", "-deadlock": "--no-deadlock", "-workers": "--workers", "-continue": "--continue",
	"-coverage": "--coverage", "-metadir": "--dir", "-checkpoint": "--checkpoint", "-recover": "--resume",
	"-simulate": "mc simulate", "-depth": "mc simulate --depth", "-seed": "mc simulate --seed",
	"-dump": "mc graph", "-dumpTrace": "-o trace.json", "-tool": "--json",
}

// tlcFlagHint explains the first TLC option in args, or returns "".
func tlcFlagHint(args []string) string {
	for _, arg := range args {
		if own, ok := tlcFlags[arg]; ok {
			return fmt.Sprintf("%s is an option of TLC; use %s instead", arg, own)
		}
	}
	return ""
}

// connectModules sends the output of Print to out, and warnings to standard error.
func (w *world) connectModules(out io.Writer) {
	var mutex sync.Mutex
	line := func(to io.Writer, prefix string) func(string) {
		return func(text string) {
			mutex.Lock()
			defer mutex.Unlock()
			fmt.Fprintln(to, prefix+text)
		}
	}
	w.Print, w.Warn = line(out, ""), line(w.err, "mc: warning: ")
}

// refuseModule returns an error if a feature that needs a Go model is applied to a TLA+ specification.
func refuseModule(s *specfile.Spec, feature, remedy string) error {
	if !specfile.IsModule(s.Model) {
		return nil
	}
	return usage("%s: TLA+ specifications do not support %s; %s", s.Model, feature, remedy)
}

// specArguments returns the arguments that select a spec that was read from a file.
func specArguments(s *specfile.Spec) string {
	if s.Text == "" && s.Config != "" && s.Config != strings.TrimSuffix(s.Model, ".tla")+".cfg" {
		return quoted(s.Model) + " --config " + quoted(s.Config)
	}
	return quoted(s.File())
}
