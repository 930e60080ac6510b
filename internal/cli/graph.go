package cli

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"mc/internal/check/load"
	"mc/internal/check/replay"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/report/graph"
	"mc/internal/report/judge"
	"mc/traces"
)

// graphCommand is mc graph.
type graphCommand struct {
	Spec  string   `arg:"" optional:"" name:"spec" help:"A spec file, a TLA+ module, or the name of a built-in spec (see mc list specs)."`
	Model string   `placeholder:"NAME" help:"Draw a built-in model with its default settings instead of a spec file (see mc list models)."`
	Check []string `name:"check" placeholder:"PROPERTY" help:"Comma-separated properties whose violations to highlight, or \"none\". If a property is a goal to reach, mc highlights the states that satisfy it."`
	cmdbase.ModelFlags
	cmdbase.PredicateFlags
	cmdbase.ExecFlag
	cmdbase.LimitFlags

	Around    string `placeholder:"TRACE" help:"Draw only a trace and the states near it. TRACE is a trace file, or a built-in spec that produces a counterexample. Use - to read the trace from standard input."`
	Steps     *int   `placeholder:"K" help:"With --around, include states up to K steps from the trace. Default: 1."`
	MaxStates *int   `placeholder:"N" help:"Draw at most N states, in breadth-first order. With --around, mc always draws the whole trace, even if it has more than N states. Default: 200."`
	Strict    bool   `help:"Exit with code 3 if --max-states leaves the graph incomplete."`

	Format string `placeholder:"FORMAT" help:"Output format: dot, svg or json (schema mc.graph/1). By default, the extension of the -o file selects the format; without -o, the format is dot."`
	Output string `short:"o" placeholder:"FILE" help:"Write to this file instead of standard output."`
}

// Help is what the command says of itself beyond a sentence.
func (c *graphCommand) Help() string {
	return "The graph shows every state, including states that differ only in node names. mc highlights the states that violate a property, but a violation does not make the command fail."
}

// What is drawn if nothing else is said, and the most that may be asked for.
const (
	defaultDrawn = 200
	mostDrawn    = 2000
	mostAway     = 1000
)

// graphFormats are the ways to write a graph.
var graphFormats = []struct {
	name  string
	write func(*graph.Graph, io.Writer) error
}{{"dot", (*graph.Graph).DOT}, {"svg", (*graph.Graph).SVG}, {"json", (*graph.Graph).JSON}}

// Run draws.
func (c *graphCommand) Run(env *environment) error {
	write, err := c.writer()
	if err != nil {
		return err
	}
	if err := c.contradictions(); err != nil {
		return err
	}
	var g *graph.Graph
	err = c.WithinLimits(func(ctx context.Context) (err error) {
		g, err = c.graph(ctx, env)
		return err
	})
	if err != nil {
		return err
	}
	if g.Note = c.note(g); g.Note != "" {
		fmt.Fprintf(env.Err, "mc: %s\n", g.Note)
	}
	if c.Output != "" {
		err = env.Create(c.Output, func(f io.Writer) error { return write(g, f) })
	} else {
		err = exit.IO(write(g, env.Out))
	}
	if err == nil && c.Strict && g.Cut {
		return exit.Status(judge.Inconclusive)
	}
	return err
}

// writer is that of the format which is asked for, by name or by that of the file.
func (c *graphCommand) writer() (func(*graph.Graph, io.Writer) error, error) {
	name := c.Format
	if name == "" {
		name = "dot"
		for _, f := range graphFormats {
			if filepath.Ext(c.Output) == "."+f.name {
				name = f.name
			}
		}
	}
	var names []string
	for _, f := range graphFormats {
		if f.name == name {
			return f.write, nil
		}
		names = append(names, f.name)
	}
	return nil, unknownFormat(name, names)
}

// contradictions refuses flags that cannot both be meant.
func (c *graphCommand) contradictions() error {
	around := c.Around != ""
	switch {
	case around && c.Spec != "":
		return exit.Usage("cannot use both --around and the spec %s, because the trace already specifies its model; remove one of them", c.Spec)
	case around && len(c.Values()) > 0:
		return exit.Usage("--around reads the constants from the trace; remove the flags for sizes and faults")
	case around && (c.Model != "" || c.Mode != "" || c.request().ChangesCheck()):
		return exit.Usage("--around reads the model, constants and property from the trace; remove --model, --as, --mode, --release, --set, --check, --without, --never, --goal, --config and --library")
	case !around && len(c.Set) == 0 && cmdbase.SelectsNothing(c.request()):
		return exit.Usage("nothing to draw; name a spec (mc list specs), a model (--model, mc list models) or a trace (--around)")
	case c.Steps != nil && !around:
		return exit.Usage("--steps requires --around; add --around TRACE or remove --steps")
	case c.Steps != nil && (*c.Steps < 0 || *c.Steps > mostAway):
		return exit.Usage("--steps must be 0..%d, got %d", mostAway, *c.Steps)
	case c.MaxStates != nil && (*c.MaxStates < 1 || *c.MaxStates > mostDrawn):
		return exit.Usage("--max-states must be 1..%d, got %d", mostDrawn, *c.MaxStates)
	}
	return nil
}

func (c *graphCommand) request() load.Request {
	req := cmdbase.OverrideFlags{ModelFlags: c.ModelFlags, PredicateFlags: c.PredicateFlags, Check: c.Check}.Request(c.Model, c.Spec)
	req.Runtime, req.Search = c.Runtime(), c.Search()
	return req
}

// graph collects what is to be drawn.
func (c *graphCommand) graph(ctx context.Context, env *environment) (*graph.Graph, error) {
	if c.Around != "" {
		return c.around(ctx, env)
	}
	env.Suite.WarnsOfMistakes = true
	p, err := env.LoadOne(ctx, "draw", c.request())
	if err != nil {
		return nil, err
	}
	g, err := p.Entry.Graph(ctx, p.Job, given(c.MaxStates, defaultDrawn))
	if err != nil {
		return nil, exit.Search(p.Spec.Name, err)
	}
	g.Heading = p.Spec.Name
	return g, nil
}

// around collects the states of a trace and those near it.
func (c *graphCommand) around(ctx context.Context, env *environment) (*graph.Graph, error) {
	loader := env.Loader(c.request())
	f, err := replay.Open(ctx, loader, c.Around)
	if err != nil {
		return nil, exit.Trace(c.Around, err)
	}
	entry, err := loader.ModelOf(ctx, f)
	if err != nil {
		return nil, exit.Trace(c.Around, err)
	}
	g, err := entry.GraphAround(ctx, f, given(c.Steps, 1), given(c.MaxStates, defaultDrawn))
	if err != nil {
		return nil, exit.Trace(c.Around, err)
	}
	g.Heading = heading(f)
	return g, nil
}

// heading is what a trace is of.
func heading(f *traces.File) string {
	if f.Spec.Name != "" {
		return f.Spec.Name
	}
	return f.Model
}

// given is the value of a flag, or what stands for it.
func given(flag *int, otherwise int) int {
	if flag != nil {
		return *flag
	}
	return otherwise
}

// note says what lies beyond the drawing, and how to have more of it.
func (c *graphCommand) note(g *graph.Graph) string {
	beyond := fmt.Sprintf("omits %d neighboring states", g.Beyond)
	if g.Beyond == 1 {
		beyond = "omits 1 neighboring state"
	}
	most := given(c.MaxStates, defaultDrawn)
	switch {
	case g.Beyond == 0:
		return ""
	case g.Cut && most < mostDrawn:
		return fmt.Sprintf("the graph is limited to %d states, and %s; use --max-states %d to draw more", len(g.Nodes), beyond, min(2*len(g.Nodes), mostDrawn))
	case g.Cut:
		return fmt.Sprintf("the graph reached its maximum size of %d states, and %s", len(g.Nodes), beyond)
	}
	return fmt.Sprintf("the graph %s; use --steps %d to draw more", beyond, given(c.Steps, 1)+1)
}
