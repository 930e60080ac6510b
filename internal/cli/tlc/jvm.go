package tlc

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"mc/internal/base/sourcefs"
)

// jvmOptions are the options of java that matter to TLC.
type jvmOptions struct {
	library    []string // of TLA-Library
	classPath  []string // only the directories
	properties map[string]string
	memory     uint64
	stopAfter  time.Duration
	progress   time.Duration
	depthFirst bool
	noSymmetry bool
}

var jvmHelp = []option{
	{names: "-DTLA-Library=DIRS", help: "Also search these directories for modules."},
	{names: "-Dtlc2.TLC.stopAfter=SECONDS", help: "Stop the search after this time."},
	{names: "-Dtlc2.TLC.progressInterval=SECONDS", help: "Report progress at this interval. The default is 60."},
	{names: "-Dtlc2.tool.queue.IStateQueue=StateDeque", help: "Search depth first."},
	{names: "-Dtlc2.tool.impl.ModelConfig.nosymmetry=true", help: "Ignore SYMMETRY."},
	{names: "-Dtlc2.tool.impl.SpecProcessor.allowCyclicRedefinitions=true", help: "Let a replacement in the configuration use the definition that it replaces."},
	{names: "-XmxSIZE", help: "Limit the memory for states."},
}

// refusedProperties can change TLC's result, and have no equivalent in mc.
var refusedProperties = []string{
	"tlc2.output.MP.warning2error", "tlc2.overrides.TLCOverrides", "tlc2.tool.Simulator.rl", "tlc2.tool.Simulator.rlaction",
}

func (o *jvmOptions) parse(h Host) error {
	o.properties = map[string]string{}
	for _, entry := range h.ClassPath {
		if info, err := os.Stat(entry); err == nil && info.IsDir() {
			o.classPath = append(o.classPath, entry)
		}
	}
	for _, arg := range h.JVMOptions {
		if err := o.set(arg); err != nil {
			return err
		}
	}
	return nil
}

// searchPath returns the directories in which TLC looks for modules after that of the root module.
func (o *jvmOptions) searchPath(module string) []string {
	dirs := slices.Concat(o.library, o.classPath)
	if !sourcefs.IsAbs(module) && filepath.Dir(module) != "." {
		dirs = append(dirs, ".")
	}
	return dirs
}

// set applies one option. The options that it does not know only tune Java or TLC.
func (o *jvmOptions) set(arg string) (err error) {
	if size, ok := strings.CutPrefix(arg, "-Xmx"); ok {
		o.memory, err = parseSize(size)
		return err
	}
	property, ok := strings.CutPrefix(arg, "-D")
	if !ok {
		return nil
	}
	name, value, _ := strings.Cut(property, "=")
	o.properties[name] = value
	switch name {
	case "TLA-Library":
		o.library = slices.DeleteFunc(filepath.SplitList(value), func(dir string) bool { return dir == "" })
	case "tlc2.TLC.stopAfter":
		o.stopAfter, err = parseSeconds(arg, value)
	case "tlc2.TLC.progressInterval":
		o.progress, err = parseSeconds(arg, value)
	case "tlc2.tool.queue.IStateQueue":
		o.depthFirst = value == "StateDeque"
	case "tlc2.tool.impl.ModelConfig.nosymmetry":
		o.noSymmetry = strings.EqualFold(value, "true")
	}
	if slices.Contains(refusedProperties, name) && !strings.EqualFold(value, "false") {
		return fmt.Errorf("mc does not support the system property %s; remove it", name)
	}
	return err
}

func parseSeconds(arg, value string) (time.Duration, error) {
	n, err := strconv.ParseInt(value, 10, 32)
	if err != nil {
		return 0, fmt.Errorf("%s: expected a number of seconds", arg)
	}
	return time.Duration(max(n, 0)) * time.Second, nil
}

// parseSize reads a size such as 4g.
func parseSize(text string) (uint64, error) {
	digits := strings.TrimRight(text, "kKmMgGtT")
	shift, known := map[string]int{"": 0, "k": 10, "m": 20, "g": 30, "t": 40}[strings.ToLower(text[len(digits):])]
	n, err := strconv.ParseUint(digits, 10, 63-shift)
	if err != nil || !known || n == 0 {
		return 0, fmt.Errorf("-Xmx%s: expected a size such as 4g", text)
	}
	return n << shift, nil
}

func (o *jvmOptions) progressInterval() time.Duration { return cmp.Or(o.progress, time.Minute) }
