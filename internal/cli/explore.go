package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"mc/explorer"
	"mc/internal/base/bounded"
	"mc/internal/base/budget"
	"mc/internal/base/ownfile"
	"mc/internal/base/sourcefs"
	"mc/internal/base/term"
	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/check/specfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/outfile"
	"mc/internal/cli/repl"
	"mc/internal/cli/suggest"
	"mc/internal/report"
	"mc/internal/teaching/web"
)

// exploreCommand is mc explore.
type exploreCommand struct {
	What string `arg:"" optional:"" help:"Spec, TLA+ module, model or trace file (from mc check -o) to open. If you omit this argument, you can choose a spec in the browser."`

	cmdbase.ModelFlags
	cmdbase.ExecFlag

	Text    bool        `help:"Explore in the terminal instead of a browser."`
	Port    *int        `placeholder:"N" help:"Port to listen on at 127.0.0.1, or 0 for any free port. Default: 8966 if it is free."`
	Open    bool        `default:"true" negatable:"" help:"Open the explorer in a browser. With --no-open, only print its URL."`
	Output  string      `short:"o" placeholder:"PATH" help:"Export the browser interface to PATH, so that it runs without a server. PATH is a directory or a single .html file."`
	Engine  string      `placeholder:"FILE" help:"The WebAssembly build of mc that -o includes in the export. Go's support file wasm_exec.js must be in the same directory as FILE. Default: mc.wasm next to the executable."`
	Workers int         `placeholder:"N" help:"Number of parallel search workers. Default: one per CPU."`
	Memory  report.Size `placeholder:"SIZE" help:"Memory limit for each search, such as 4GiB."`
	Worker  bool        `hidden:"" help:"Run as the explorer's web worker."`
}

// Run serves the page, or writes it, or asks in the terminal.
func (c *exploreCommand) Run(env *environment) error {
	if c.Output != "" && c.Engine == "" {
		c.Engine = installedEngine()
	}
	if err := c.contradictions(); err != nil {
		return err
	}
	if c.Output != "" {
		if err := env.Protect(c); err != nil { // The engine may be a default.
			return err
		}
		return c.write(env, web.New(&env.Suite, cmdbase.Version()))
	}
	// The explorer waits for input, so a signal must still end the process.
	ctx, stop := budget.Start(context.Background(), budget.Limits{Memory: cmp.Or(uint64(c.Memory), explorer.DefaultMemory().Bytes), Metered: true})
	defer stop()
	e, err := c.engine(ctx, env)
	switch {
	case err != nil:
		return err
	case c.Worker:
		if err := e.Work(); err != nil {
			return fmt.Errorf("--worker %w", err)
		}
		return nil
	case c.Text && e.Opening == nil:
		return errors.New("--text requires a spec, a trace file or a model")
	case c.Text:
		return e.Prompt(repl.NewScanner(os.Stdin), env.terminal())
	}
	return c.serve(env, e)
}

// terminal is where an exploration in text is shown.
func (env *environment) terminal() web.Terminal {
	return web.Terminal{Out: env.Prose, Color: bool(env.Colors), Width: env.Columns, Typed: term.IsTerminal(os.Stdin), Save: env.SaveExport}
}

func (c *exploreCommand) contradictions() error {
	switch {
	case c.Text && c.Output != "":
		return exit.Usage("--text and -o %s cannot be used together", c.Output)
	case c.Overrides().ChangesCheck() && c.opensTrace():
		return exit.Usage("a trace names its own module and configuration; remove %s, or pass it to mc replay", suggest.Flags(c.Overrides()))
	case c.Overrides().ChangesCheck() && c.What == "":
		return exit.Usage("%s applies to a TLA+ module; name the module to explore", suggest.Flags(c.Overrides()))
	case c.changesModel() && c.opensTrace():
		return exit.Usage("a trace has its own mode and constants, so --mode (--as), --release, --set, --without and the flags for sizes and faults " +
			"do not apply; remove the flag, or compare the trace with mc replay")
	case c.changesModel() && c.Output != "":
		return exit.Usage("-o exports the explorer with all built-in specs; remove the flags that change the model")
	case c.Engine != "" && c.Output == "":
		return exit.Usage("--engine requires -o")
	case c.Output != "" && c.What != "":
		return exit.Usage("-o exports the explorer with all built-in specs and takes no argument; remove %s", c.What)
	case c.Output != "" && c.Engine == "":
		return exit.Usage("-o %s requires the WebAssembly build of mc: keep mc.wasm and wasm_exec.js from the release archive beside the executable, "+
			"or run GOOS=js GOARCH=wasm go build -o mc.wasm ./cmd/mc, copy "+
			"\"$(go env GOROOT)/lib/wasm/wasm_exec.js\" to the same directory, and pass --engine mc.wasm", c.Output)
	case c.port() < 0 || c.port() > 65535:
		return exit.Usage("invalid --port %d; use 1 to 65535, or 0 for any free port", c.port())
	}
	return nil
}

// defaultPort is fixed because a browser stores the solved exercises of each port separately.
const defaultPort = 8966

func (c *exploreCommand) port() int { return *cmp.Or(c.Port, new(defaultPort)) }

func (c *exploreCommand) changesModel() bool {
	return c.VersionFlags != cmdbase.VersionFlags{} || len(c.Set)+len(c.Without)+len(c.Values()) > 0
}

// engine returns an explorer that opens at the spec, model or trace of the command line.
func (c *exploreCommand) engine(ctx context.Context, env *environment) (*web.Engine, error) {
	req := cmdbase.OverrideFlags{ModelFlags: c.ModelFlags}.Request("", c.What)
	req.Runtime = c.Runtime()
	if _, isModel := env.Models.Find(c.What); isModel {
		req.Names, req.Model = nil, c.What
	}
	req = env.WithDefaultMode(req)
	env.Suite.WarnsOfMistakes = true
	loader := env.Loader(req)
	e := web.New(loader.SuiteWith(ctx), cmdbase.Version())
	e.Workers, e.Memory, e.Command = c.Workers, uint64(c.Memory), shown
	switch {
	case cmdbase.SelectsNothing(req) && c.changesModel():
		return nil, cmdbase.ValidateRequest("explore", req)
	case cmdbase.SelectsNothing(req):
		return e, nil
	case !c.opensTrace():
		return e, c.openSpec(loader, e)
	}
	f, err := replay.Open(ctx, loader, c.What)
	if err == nil && f.Source != nil && len(f.Without) > 0 {
		_, _ = loader.ModelOf(ctx, f) // Loading migrates the disabled actions. The explorer reports any error.
	}
	if err == nil {
		e.Opening, err = e.Trace(f, c.What)
	}
	return e, exit.Trace(c.What, err)
}

func (c *exploreCommand) opensTrace() bool { return strings.EqualFold(sourcefs.Ext(c.What), ".json") }

// openSpec passes the spec to the explorer, which resolves it again after every edit.
func (c *exploreCommand) openSpec(loader *load.Loader, e *web.Engine) error {
	selection, err := loader.Find()
	if err != nil {
		return err
	}
	if n := len(selection.Targets); n != 1 {
		return exit.Usage("%s contains %d specs; name the one to explore", c.What, n)
	}
	t := selection.Targets[0]
	e.Opening = &web.Opening{Place: web.Place{Spec: t.Spec.Name}}
	isUserFile := t.Origin == load.FromFile
	dependsOnFlags := t.Overrides.ChangesCheck() || t.IsQuestion()
	switch {
	case t.IsQuestion() && t.Scenario.Mode != nil:
		e.Own = t.Spec // Older addresses name this spec.
		e.Opening.Place = web.PlaceOfMode(t)
	case isUserFile, dependsOnFlags, specfile.IsModule(t.Spec.Model):
		e.Own, e.OwnRequest = t.Spec, new(loader.RequestFor(t))
	case t.Origin == load.FromModel:
		e.Opening.Place = web.Place{Model: t.Spec.Model, Set: t.Spec.Set}
	}
	return exit.AddHint(e.Ready())
}

// serve answers the page until the process is interrupted.
func (c *exploreCommand) serve(env *environment, e *web.Engine) error {
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	server, err := e.Listen(c.port())
	if err != nil && c.Port == nil {
		server, err = e.Listen(0)
	}
	if err != nil {
		return exit.Usage("cannot listen on port %d: %v; choose another --port, or use --text", c.port(), err)
	}
	if _, err := fmt.Fprintf(env.Prose, "Explorer running at %s (press Ctrl-C to stop)\n", server.URL); err != nil {
		return exit.IO(err)
	}
	if c.Open {
		if err := visit(server.URL); err != nil {
			fmt.Fprintf(env.Err, "mc: cannot start a browser (%v); open the URL above manually\n", err)
		}
	}
	return server.Serve(ctx)
}

// visit opens an address as the system does.
func visit(url string) error {
	words := map[string][]string{"darwin": {"open"}, "windows": {"rundll32", "url.dll,FileProtocolHandler"}}[runtime.GOOS]
	if words == nil {
		words = []string{"xdg-open"}
	}
	command := exec.Command(words[0], append(words[1:], url)...)
	if err := command.Start(); err != nil {
		return errors.Unwrap(err)
	}
	return command.Process.Release()
}

// write writes the page with its engine.
func (c *exploreCommand) write(env *environment, e *web.Engine) error {
	engine, err := bounded.ReadFile(c.Engine, 256*bounded.MiB)
	if err != nil {
		return exit.Usage("--engine: %v", err)
	}
	if !ownfile.IsWebAssembly(engine) {
		return exit.Usage("--engine: %s is not a WebAssembly module; build one with GOOS=js GOARCH=wasm go build -o mc.wasm ./cmd/mc", c.Engine)
	}
	loader, err := bounded.ReadFile(filepath.Join(filepath.Dir(c.Engine), "wasm_exec.js"), bounded.MiB)
	if err != nil {
		return exit.Usage("--engine %s requires wasm_exec.js from the same Go version in its directory: %v; copy \"$(go env GOROOT)/lib/wasm/wasm_exec.js\" there", c.Engine, err)
	}
	if !outfile.IsStream(c.Output) && !strings.EqualFold(filepath.Ext(c.Output), ".html") {
		return exit.IO(e.ExportSite(c.Output, engine, loader))
	}
	page, err := e.ExportPage(engine, loader)
	if err != nil {
		return exit.IO(err)
	}
	return env.CreateVerbatim(c.Output, page)
}
