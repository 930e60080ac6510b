package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"

	"mc/run/cli/internal/launcher"
	"mc/run/cli/internal/tlc"
	"mc/run/verdict"
)

// tlcCommand is mc tlc.
type tlcCommand struct {
	Args     []string `arg:"" optional:"" name:"args" help:"TLC's arguments, and Java's -D and -Xmx options. mc tlc -help lists them."`
	Launcher string   `placeholder:"DIR" help:"Write DIR/bin/java and exit. That program runs mc in place of TLC, and passes other Java programs to a real JVM."`
	effectFlags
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
func (c *tlcCommand) Run(w *world) error {
	if c.Launcher != "" {
		return c.writeLauncher(w)
	}
	call := launcher.Call{Class: tlc.Checker, Args: c.Args}
	if c.Java {
		if call = launcher.Parse(c.Args, os.Getenv); tlc.Tools[call.Class] == nil {
			return ended{verdict.Code(launcher.Forward(call, c.Args, w.streams[0], w.streams[1]))}
		}
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop)
	w.Runtime = c.runtime(0, false)
	host := tlc.Host{Suite: w.Suite, Version: version(), Out: w.out, JVMOptions: call.Options, ClassPath: call.ClassPath, FindConfig: configPath}
	return ended{verdict.Code(tlc.Tools[call.Class](ctx, host, call.Args))}
}

func (c *tlcCommand) writeLauncher(w *world) error {
	if len(c.Args) > 0 {
		return usage("--launcher takes only a directory; remove %s", quoted(c.Args[0]))
	}
	var flags []string
	if c.AllowExec {
		flags = append(flags, "--allow-exec")
	}
	home, err := launcher.Install(c.Launcher, flags)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(w.out, "Wrote the launcher %s\nFor scripts, put its directory first on PATH. If a script needs a jar, give it the placeholder %s\nFor VS Code, set tlaplus.java.home to %s\n",
		launcher.Path(home), launcher.Jar(home), home)
	return written(err)
}
