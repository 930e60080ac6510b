package tlc

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"mc/explorer/simulate"
	"mc/internal/cli/outfile"
)

// options are TLC's command line and system properties.
type options struct {
	jvmOptions

	module, config string
	postconditions []string // of the form Module!Operator
	allowExec      bool
	invariants     []string
	workers        int
	seed           int64
	seeded         bool
	maxDepth       int // of -dfid, in states

	noDeadlock, continues, noCycles bool
	help, tool, coverage, diffTrace bool
	noWarnings, traceSpec           bool
	suppressed                      []int

	simulate bool
	walks    uint64 // for each worker; 0 means no limit
	depth    int

	walkPrefix string // of the files that hold the walks

	metadir, recover string
	checkpoint       time.Duration

	userFile   string
	graph      *graphDump
	traceDumps []traceDump

	takesStdout bool // an output is "-", so the messages go to standard error
}

// option is one of TLC's options.
type option struct {
	names  string // separated by spaces
	values string // placeholders for the required values
	help   string
	set    func(o *options, values []string) error // nil if the option is ignored
}

func enable(field func(*options) *bool) func(*options, []string) error {
	return func(o *options, _ []string) error {
		*field(o) = true
		return nil
	}
}

func text(field func(*options) *string) func(*options, []string) error {
	return func(o *options, v []string) error {
		*field(o) = v[0]
		return nil
	}
}

func number(least int64, set func(*options, int64)) func(*options, []string) error {
	return func(o *options, v []string) error {
		n, err := strconv.ParseInt(strings.TrimSpace(v[0]), 10, 64)
		if err != nil {
			return errors.New("expected an integer")
		} else if n < least {
			return fmt.Errorf("expected an integer of at least %d", least)
		}
		set(o, n)
		return nil
	}
}

// simulation stands for -simulate and -generate, whose value is optional.
const simulation = "-simulate -generate"

var supported = []option{
	{"-config", "FILE", "Read this configuration.", text(func(o *options) *string { return &o.config })},
	{"-workers", "N|auto", "Use N threads. The default is 1.", (*options).setWorkers},
	{"-deadlock", "", "Do not check for deadlock.", enable(func(o *options) *bool { return &o.noDeadlock })},
	{"-continue", "", "Search on after a safety violation, and report each property once.", enable(func(o *options) *bool { return &o.continues })},
	{"-inv", "EXPRESSION", "Also check this invariant.", func(o *options, v []string) error {
		o.invariants = append(o.invariants, v[0])
		return nil
	}},
	{"-invlevel", "N", "Report the first behavior of N states as a violation.", number(0, func(o *options, n int64) {
		o.invariants = append(o.invariants, fmt.Sprintf(`LET _T == INSTANCE TLC _N == INSTANCE Naturals IN _N!<(_T!TLCGet("level"), %d)`, n))
	})},
	{"-postCondition", "MODULE!OPERATOR", "Also check this postcondition.", func(o *options, v []string) error {
		if o.postconditions = append(o.postconditions, v[0]); strings.Count(v[0], "!") != 1 {
			return errors.New("expected MODULE!OPERATOR")
		}
		return nil
	}},
	{"--allow-exec", "", "Let the specification run commands, as with IOExec.", enable(func(o *options) *bool { return &o.allowExec })},
	{"-lncheck", "WHEN", "With off, skip the properties that need a search for cycles.", func(o *options, v []string) error {
		o.noCycles = strings.EqualFold(v[0], "off")
		return nil
	}},
	{"-dfid", "N", "Search only behaviors of up to N states.", number(0, func(o *options, n int64) { o.maxDepth = int(max(n, 2)) })},
	{simulation, "", "Run random walks. A following num=N limits each worker to N walks; file=PREFIX,num=N also writes each walk.", (*options).setSimulation},
	{"-depth", "N", "Limit a random walk to N steps. The default is 100.", number(-1, func(o *options, n int64) {
		if o.depth = int(min(max(n, 1), math.MaxInt32)); n < 0 {
			o.depth = math.MaxInt32
		}
	})},
	{"-seed", "N", "Seed the random choices. They differ from TLC's for the same seed.", number(math.MinInt64, func(o *options, n int64) { o.seed, o.seeded = n, true })},
	{"-checkpoint", "MINUTES", "Save the search at this interval, and let states move to disk.", number(0, func(o *options, n int64) {
		o.checkpoint = time.Duration(min(n, 1<<20)) * time.Minute
	})},
	{"-metadir", "DIR", "Save checkpoints below DIR instead of the directory states.", text(func(o *options) *string { return &o.metadir })},
	{"-recover", "DIR", "Resume from a checkpoint that mc saved.", text(func(o *options) *string { return &o.recover })},
	{"-tool", "", "Frame each message with its code.", enable(func(o *options) *bool { return &o.tool })},
	{"-coverage", "MINUTES", "Print counts for each action at the end.", number(0, func(o *options, _ int64) { o.coverage = true })},
	{"-difftrace", "", "Print only the changed variables of each state.", enable(func(o *options) *bool { return &o.diffTrace })},
	{"-nowarning", "", "Print no warnings.", enable(func(o *options) *bool { return &o.noWarnings })},
	{"-suppressMessages", "CODES", "Omit the warnings with these codes.", (*options).setSuppressed},
	{"-userFile", "FILE", "Write the output of Print to FILE.", text(func(o *options) *string { return &o.userFile })},
	{"-dump", "FILE", "Write the states. -dump dot[,actionlabels,colorize,constrained,strict] FILE writes the graph.", (*options).setGraphDump},
	{"-dumpTrace", "json FILE", "Write the counterexample. The binary format tlc is accepted but not written.", (*options).addTraceDump},
	{"-generateSpecTE", "", "Print a warning, because mc writes no trace specification.", enable(func(o *options) *bool { return &o.traceSpec })},
	{"-help -h --help", "", "Print this list.", enable(func(o *options) *bool { return &o.help })},

	{names: "-modelcheck -cleanup -gzip -terse -view -debug -noGenerateSpecTE -noTE -noGenerateSpecTEBin -noTEBin"},
	{names: "-fp -fpbits -fpmem -maxSetSize -aril -teSpecOutDir", values: "VALUE"},
}

// refused maps the unsupported options to a remedy.
var refused = map[string]string{
	"-debugger":         "use mc explore to step through a model",
	"-loadtrace":        "save a trace with mc check -o trace.json, and use mc replay",
	"-messagesaserrors": "remove it; mc's warnings differ from TLC's",
}

// parseOptions reads TLC's arguments, among which it also accepts options of the JVM.
func parseOptions(h Host, args []string) (*options, error) {
	o := &options{workers: 1, depth: simulate.DefaultDepth}
	if err := o.jvmOptions.parse(h); err != nil {
		return o, err
	}
	for len(args) > 0 {
		used, err := o.parseOne(args[0], args[1:])
		if err != nil {
			return o, err
		}
		args = args[1+used:]
	}
	if o.module == "" && !o.help {
		return o, errors.New("the command names no TLA+ module")
	}
	if o.simulate && !o.seeded { // A search stays repeatable.
		o.seed = rand.Int64()
	}
	o.module = withExtension(o.module, ".tla")
	var err error
	o.takesStdout, err = outfile.TakesStdout(o.outputs())
	return o, err
}

// outputs returns the outputs of one file that the options name.
func (o *options) outputs() (files []string) {
	if o.userFile != "" {
		files = append(files, o.userFile)
	}
	if o.graph != nil {
		files = append(files, o.graph.file)
	}
	for _, d := range o.traceDumps {
		if d.format == jsonFormat {
			files = append(files, d.file)
		}
	}
	return files
}

// parseOne applies one argument, and returns how many of the following ones belong to it.
func (o *options) parseOne(arg string, rest []string) (used int, err error) {
	i := slices.IndexFunc(supported, func(s option) bool {
		return slices.Contains(strings.Fields(strings.ToLower(s.names)), strings.ToLower(arg))
	})
	switch remedy := refused[strings.ToLower(arg)]; {
	case i >= 0:
	case remedy != "":
		return 0, fmt.Errorf("mc does not support the option %s; %s", arg, remedy)
	case strings.HasPrefix(arg, "-D") || strings.HasPrefix(arg, "-X"):
		return 0, o.jvmOptions.set(arg)
	case strings.HasPrefix(arg, "-"):
		return 0, fmt.Errorf("unrecognized option: %s", arg)
	case o.module != "":
		return 0, fmt.Errorf("more than one input file: %s and %s", o.module, arg)
	default:
		o.module = arg
		return 0, nil
	}
	s := supported[i]
	used = len(strings.Fields(s.values))
	if len(rest) > 0 && takesExtraValue(s.names, rest) {
		used++
	}
	if used > len(rest) {
		return 0, fmt.Errorf("%s needs a value; write %[1]s %s", arg, s.values)
	}
	if s.set != nil {
		if err := s.set(o, rest[:used]); err != nil {
			return 0, fmt.Errorf("%s %s: %w", arg, strings.Join(rest[:used], " "), err)
		}
	}
	return used, nil
}

// takesExtraValue reports whether rest starts with the optional value of an option.
func takesExtraValue(names string, rest []string) bool {
	switch key, _, hasValue := strings.Cut(rest[0], "="); names {
	case simulation:
		return hasValue && slices.Contains([]string{"num", "file", "stats", "sched"}, key)
	case "-dump":
		return len(rest) > 1 && (rest[0] == "dot" || strings.HasPrefix(rest[0], "dot,"))
	case "-generateSpecTE":
		return rest[0] == "nomonolith"
	}
	return false
}

func (o *options) setWorkers(v []string) error {
	if strings.EqualFold(strings.TrimSpace(v[0]), "auto") {
		o.workers = runtime.GOMAXPROCS(0)
		return nil
	}
	const most = 1024
	return number(1, func(o *options, n int64) { o.workers = int(min(n, most)) })(o, v)
}

func (o *options) setSimulation(v []string) error {
	o.simulate = true
	for setting := range strings.FieldsFuncSeq(strings.Join(v, ""), func(r rune) bool { return r == ',' }) {
		if prefix, ok := strings.CutPrefix(setting, "file="); ok {
			if o.walkPrefix = prefix; prefix == "" {
				return errors.New("expected a path after file=")
			}
			continue
		}
		count, ok := strings.CutPrefix(setting, "num=")
		if !ok {
			return fmt.Errorf("mc does not support %s; remove it", setting)
		}
		if err := number(1, func(o *options, n int64) { o.walks = uint64(n) })(o, []string{count}); err != nil {
			return err
		}
	}
	return nil
}

func (o *options) setSuppressed(v []string) error {
	for code := range strings.SplitSeq(v[0], ",") {
		if err := number(0, func(o *options, n int64) { o.suppressed = append(o.suppressed, int(n)) })(o, []string{code}); err != nil {
			return err
		}
	}
	return nil
}

func withExtension(path, extension string) string {
	if strings.HasSuffix(strings.ToLower(path), extension) {
		return path
	}
	return path + extension
}

func printUsage(w io.Writer) {
	fmt.Fprint(w, "Usage: mc tlc [OPTION]... MODULE\n\n")
	var ignored []string
	for _, s := range slices.Concat(supported, jvmHelp) {
		if s.help == "" {
			ignored = append(ignored, s.names)
			continue
		}
		fmt.Fprintf(w, "  %s\n      %s\n", strings.TrimSpace(strings.ReplaceAll(s.names, " ", ", ")+" "+s.values), s.help)
	}
	fmt.Fprintf(w, "\nmc ignores these options, which cannot change its verdict:\n  %s\n", strings.Join(ignored, "\n  "))
}
