package tlc

// This file implements -dump. A search keeps no edges, so the dump visits the states again.

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"mc/internal/check/specfile"
	"mc/internal/cli/outfile"
	"mc/internal/report"
	"mc/model/transition"
)

type graphDump struct {
	file  string
	style []string // nil for a list of states; otherwise "dot" and its modifiers
}

func (d *graphDump) has(modifier string) bool { return slices.Contains(d.style, modifier) }

func (o *options) setGraphDump(v []string) error {
	switch {
	case strings.HasPrefix(v[0], "class,"):
		return errors.New("mc cannot load Java classes; use -dump dot FILE")
	case len(v) == 1:
		o.graph = &graphDump{file: dumpFile(v[0], ".dump")}
	default:
		o.graph = &graphDump{file: dumpFile(v[1], ".dot"), style: strings.Split(strings.ToLower(v[0]), ",")}
	}
	return nil
}

// dumpFile adds an extension to the name of a dump, as TLC does. A stream keeps its name.
func dumpFile(name, extension string) string {
	if outfile.IsStream(name) {
		return name
	}
	return withExtension(name, extension)
}

// graphWriter numbers the states breadth first and writes them.
type graphWriter struct {
	*run
	w       *bufio.Writer
	sys     *transition.System
	stepper *transition.Stepper
	numbers map[string]int // by the identity of a state under SYMMETRY and VIEW
	levels  [][]numbered
	targets map[int]bool // of the edges from the current state
}

type numbered struct {
	number int
	state  transition.Ptr
}

// dumpGraph writes the levels that the search reached.
func (r *run) dumpGraph(ctx context.Context, out *report.Outcome) error {
	if e := r.system.Effects; e != nil {
		r.warnf(codeGeneral, "The states in %s can differ from those of the search, because of %s.", r.graph.file, e.Reason)
	}
	depth := out.States.Depth + 1
	if out.Cut.Frontier > 0 || len(out.Cut.Reasons) > 0 || out.First != "" && !r.continues {
		depth = out.States.Depth
		for _, p := range out.Properties {
			depth = max(depth, p.States())
		}
	}
	return r.host.Files.Write(r.graph.file, func(w io.Writer) error {
		g := &graphWriter{run: r, w: bufio.NewWriter(w), sys: r.system.Labelled(), numbers: map[string]int{}, targets: map[int]bool{}}
		g.sys.StopWith(ctx)
		g.stepper = g.sys.NewStepper(transition.ReductionFor(r.spec.Symmetry == specfile.On))
		g.writeHeader()
		err := g.visit(ctx, depth)
		if err != nil && ctx.Err() != nil {
			return ctx.Err()
		}
		if out.First != "" && errors.As(err, new(*transition.Failure)) { // The search ended before this error.
			err = nil
		}
		g.writeFooter()
		return cmp.Or(err, g.w.Flush())
	})
}

func (g *graphWriter) visit(ctx context.Context, depth int) error {
	g.levels = [][]numbered{nil}
	err := g.stepper.Initial(func(step *transition.Step) {
		if step.Within() {
			g.node(step.State, true, ",style = filled")
		}
	})
	for level := 0; err == nil && level+1 < depth && len(g.levels[level]) > 0; level++ {
		g.levels = append(g.levels, nil)
		for _, from := range g.levels[level] {
			if err = cmp.Or(ctx.Err(), g.expand(from)); err != nil {
				break
			}
		}
	}
	return err
}

func (g *graphWriter) expand(from numbered) error {
	clear(g.targets)
	var names []transition.Subaction
	if g.graph.has("actionlabels") {
		names, _ = g.sys.Source.Subactions(from.state) // Successors reports the same error.
	}
	return g.stepper.Successors(from.state, func(step *transition.Step) {
		label := ""
		if len(names) > 0 { // Both list the steps in the order of evaluation.
			label, names = signature(names[0]), names[1:]
		}
		g.edge(from.number, step, label)
	})
}

// node returns the number of a state, and writes the state if it is new.
func (g *graphWriter) node(s transition.Ptr, within bool, attributes string) int {
	key := fmt.Sprint(within, g.stepper.Identity(s))
	if n, known := g.numbers[key]; known {
		return n
	}
	n := len(g.numbers) + 1
	g.numbers[key] = n
	if last := &g.levels[len(g.levels)-1]; within {
		*last = append(*last, numbered{n, g.sys.Clone(s)})
	}
	variables := g.sys.Source.Unabbreviated(s)
	g.sortVariables(variables)
	text := formatState(variables)
	if g.graph.style == nil {
		fmt.Fprintf(g.w, "State %d:\n%s\n", n, text)
		return n
	}
	label := text
	if alias := g.sys.Source.Alias; alias != nil {
		label = formatState(g.fields(alias(s, s)))
	}
	if len(g.levels) > 1 {
		attributes = ",tooltip=" + dotString(text) + attributes
	}
	fmt.Fprintf(g.w, "%d [label=%s%s];\n", n, dotString(label), attributes)
	return n
}

func (g *graphWriter) edge(from int, step *transition.Step, label string) {
	var to int
	switch {
	case step.Within():
		to = g.node(step.State, true, "")
	case g.graph.has("constrained"):
		to = g.node(step.State, false, ",style = filled, fillcolor=lightyellow")
	default:
		return
	}
	if g.graph.style == nil || g.graph.has("strict") && g.targets[to] {
		return
	}
	g.targets[to] = true
	color := "black"
	if g.graph.has("colorize") {
		color = fmt.Sprint(actionColor(int(step.Action.Rule)))
	}
	fmt.Fprintf(g.w, "%d -> %d [label=%s,color=%q,fontcolor=%[4]q];\n", from, to, dotString(label), color)
}

// actionColor returns an index into Graphviz's color scheme paired12.
func actionColor(rule int) int { return (rule+1)%12 + 1 }

var dotEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

func dotString(text string) string { return `"` + dotEscapes.Replace(strings.TrimSpace(text)) + `"` }

func (g *graphWriter) writeHeader() {
	if g.graph.style == nil {
		return
	}
	fmt.Fprint(g.w, "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n")
	if g.graph.has("colorize") {
		fmt.Fprint(g.w, "edge [colorscheme=\"paired12\"]\n")
	}
	fmt.Fprint(g.w, "nodesep=0.35;\nsubgraph cluster_graph {\ncolor=\"white\";\n")
}

func (g *graphWriter) writeFooter() {
	if g.graph.style == nil {
		return
	}
	for _, level := range slices.DeleteFunc(g.levels, func(level []numbered) bool { return len(level) == 0 }) {
		fmt.Fprint(g.w, "{rank = same; ")
		for _, s := range level {
			fmt.Fprintf(g.w, "%d;", s.number)
		}
		fmt.Fprint(g.w, "}\n")
	}
	fmt.Fprint(g.w, "}\n")
	if g.graph.has("colorize") {
		fmt.Fprint(g.w, "subgraph cluster_legend {graph[style=bold];label = \"Next State Actions\" style=\"solid\"\n",
			"node [ labeljust=\"l\",colorscheme=\"paired12\",style=filled,shape=record ]\n")
		for rule, action := range g.outline.Actions {
			fmt.Fprintf(g.w, "%s [label=%[1]s,fillcolor=%d]\n", dotString(action.Name), actionColor(rule))
		}
		fmt.Fprint(g.w, "}\n")
	}
	fmt.Fprint(g.w, "}\n")
}
