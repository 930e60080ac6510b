package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"mc/internal/base/program"
	"mc/internal/check/load"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/tlc"
	"mc/internal/cli/tlc/launcher"
)

// tlcCommand is mc tlc.
type tlcCommand struct {
	Args     []string `arg:"" optional:"" name:"args" help:"TLC's arguments, and Java's -D and -Xmx options. mc tlc -help lists them."`
	Launcher string   `placeholder:"DIR" help:"Write DIR/bin/java and exit. That program runs mc in place of TLC, and passes other Java programs to a real JVM."`
	cmdbase.EffectFlags
	Java bool `hidden:"" help:"Treat the arguments as those of java. The launcher uses this flag."`
}

// tlcExits lists the exit codes of mc tlc, which are TLC's.
var tlcExits = [][2]string{
	{"0", "no error"}, {"1", "invalid command line"}, {"10", "false assumption"}, {"11", "deadlock"},
	{"12", "safety violation"}, {"13", "liveness violation"}, {"14", "failed Assert"},
	{"75", "evaluation error; also 76 and 77"}, {"150", "error in a module"}, {"151", "error in the configuration"},
	{"153", "out of memory"}, {"255", "any other error"},
}

// separateTLCArguments inserts "--" after the flags of mc tlc, so that the parser leaves TLC's arguments alone.
func separateTLCArguments(args []string) []string {
	i := 1
	for ; i < len(args) && strings.HasPrefix(args[i], "--") && args[i-1] != "--java"; i++ {
		if args[i] == "--" {
			return args
		} else if args[i] == "--launcher" {
			i++
		}
	}
	if i >= len(args) {
		return args
	}
	return slices.Insert(slices.Clone(args), i, "--")
}

// Run writes the launcher, or acts as TLC or as java.
func (c *tlcCommand) Run(env *environment) error {
	if c.Launcher != "" {
		return c.writeLauncher(env)
	}
	call := launcher.Call{Class: tlc.Checker, Args: c.Args}
	if c.Java {
		if call = launcher.Parse(c.Args, os.Getenv); tlc.Tools[call.Class] == nil {
			return exit.Status(launcher.Forward(call, c.Args, env.Streams[0], env.Streams[1]))
		}
	}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	host := tlc.Host{Suite: env.Loader(load.Request{Runtime: c.Runtime(0, false)}).Suite, Version: cmdbase.Version(), Out: env.Out, Files: *env.Outputs,
		JVMOptions: call.Options, ClassPath: call.ClassPath, FindConfig: load.FindConfig}
	return exit.Status(tlc.Tools[call.Class](ctx, host, call.Args))
}

func (c *tlcCommand) writeLauncher(env *environment) error {
	if len(c.Args) > 0 {
		return exit.Usage("--launcher takes only a directory; remove %s", program.Quote(c.Args[0]))
	}
	var flags []string
	if c.AllowExec {
		flags = append(flags, "--allow-exec")
	}
	home, err := launcher.Install(c.Launcher, flags)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(env.Out, "Wrote the launcher %s\nFor scripts, put its directory first on PATH. If a script needs a jar, give it the placeholder %s\nFor VS Code, set tlaplus.java.home to %s\n",
		launcher.Path(home), launcher.Jar(home), home)
	return exit.IO(err)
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
