package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/program"
	"mc/internal/wording"
	"mc/model"
	"mc/report"
	"mc/run/cache"
	"mc/run/cli/progress"
	"mc/run/matrix"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/verdict"
	"mc/traces/render"
	"mc/traces/tell"
)

// matrixCommand is mc matrix.
type matrixCommand struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"The specs to show as table rows: spec files, directories or names of built-in specs. Default: the known bugs."`

	Columns   string `placeholder:"COLUMNS" help:"The Kafka versions to show as table columns, such as 3.9,4.1. Use \"releases\" for every Kafka release branch. By default, the table has one column for each major redesign of replication, such as KIP-101." generic:"Comma-separated protocol versions to compare (see mc list variants)."`
	Format    string `placeholder:"FORMAT" help:"Output format: text, markdown, json or html. Default: the format that the extension of -o FILE implies, or text."`
	JSON      bool   `name:"json" help:"Short for --format json."`
	Output    string `short:"o" placeholder:"FILE" help:"Write the table to FILE. If FILE is a directory name that ends in a slash, mc writes the table as HTML, with an HTML report for each counterexample."`
	MaxStates uint64 `placeholder:"N" help:"Maximum number of distinct states to search for each table cell. Default: 2,000,000, unless the table row sets its own limit."`
	Causes    bool   `help:"Identify the cause of each violation by repeating the search with known fixes applied. This takes time. Without this flag, mc only replays each counterexample with the known fixes, which is faster."`
	Changed   bool   `help:"Show only rows whose results differ between columns."`
	Recorded  bool   `help:"Use the precomputed results shipped with mc. If a table cell has no precomputed result, mc computes it."`
	Strict    bool   `help:"Fail if a result differs from the precomputed result that ships with mc."`

	results

	Workers int  `placeholder:"N" help:"Number of table cells to check in parallel. Default: one per CPU."`
	Quiet   bool `short:"q" help:"Do not print progress."`
	Verbose bool `short:"v" help:"For a single version, print the whole table with its search results instead of the list of that version's bugs."`
}

// results are the flags about what was computed before.
type results struct {
	Cache   string `placeholder:"DIR" help:"Directory for cached results; \"off\" disables caching. Default: the environment variable MC_CACHE, or the user's cache directory."`
	NoCache bool   `help:"Do not read or write cached results."`
}

// cacheDir names the variable with the directory where nothing else says it, or with
// off.
const cacheDir = "MC_CACHE"

// off is that there is to be no cache.
const off = "off"

func (r *results) contradictions() error {
	if r.NoCache && r.Cache != "" {
		return usage("--no-cache contradicts --cache %s; give one of them", r.Cache)
	}
	return nil
}

// open finds the results that were kept. Without a place for them there are
// none, which is an error only if the user named the place.
func (r *results) open(w *world) (*cache.Cache, error) {
	if err := r.contradictions(); err != nil || r.NoCache {
		return nil, err
	}
	dir, err := cmp.Or(r.Cache, os.Getenv(cacheDir)), error(nil)
	switch dir {
	case off:
		return nil, nil
	case "":
		dir, err = cache.DefaultDir()
	}
	var kept *cache.Cache
	if err == nil {
		kept, err = cache.Open(dir)
	}
	if err != nil && r.Cache == "" {
		fmt.Fprintf(w.err, "mc: cannot cache results: %v; use --cache DIR or --no-cache\n", err)
		return nil, nil
	}
	return kept, written(err)
}

// Run fills the table and writes it.
func (c *matrixCommand) Run(w *world) error {
	if c.JSON {
		c.Format = "json"
	}
	c.Format = cmp.Or(c.Format, tableFormat(c.Output))
	if err := c.contradictions(); err != nil {
		return err
	}
	rows, err := c.rows(w)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return usage("this program has no default matrix rows; name at least one spec")
	}
	columns, family, err := matrixColumns(rows[0].Entry.Variants(), c.Columns)
	if err != nil {
		return usage("--columns %s: %v", c.Columns, err)
	}
	for _, column := range columns {
		// A text table on standard output has the same remark in its legend.
		if column.Said != "" && (c.Format != "text" || c.Output != "") {
			fmt.Fprintf(w.err, "mc: %s\n", column.Said)
		}
	}
	if c.Changed && len(columns) < 2 {
		return usage("--changed needs at least two columns, but got only %s; use --columns A,B", c.Columns)
	}
	table, err := c.fill(w, rows, columns)
	if err != nil {
		return err
	}
	table.Set = cmp.Or(family, table.Set)
	if strings.Contains(c.Columns, ",") {
		table.DifferFirst() // who names columns asks how they differ
	}
	if err := c.write(w, table); err != nil {
		return err
	}
	if c.Strict {
		return c.compare(w, table)
	}
	return nil
}

func (c *matrixCommand) contradictions() error {
	if err := refusal(explorer.Options{Workers: c.Workers}.Validate()); err != nil {
		return err
	}
	if c.Strict && c.Recorded {
		return usage("--strict must recompute the results to compare them; remove --recorded")
	}
	if c.Strict && c.MaxStates > 0 {
		return usage("--strict must use the state limits of the precomputed results; remove --max-states")
	}
	if c.Format != htmlFormat && isDirectory(c.Output) {
		return usage("-o %s: only HTML output can go to a directory; use --format html, or name a file", c.Output)
	}
	return oneOf("--format", c.Format, "text", "markdown", "json", htmlFormat)
}

// htmlFormat is the name of the format of pages.
const htmlFormat = "html"

// tableFormat returns the format that the name of an output implies.
func tableFormat(output string) string {
	if isDirectory(output) {
		return htmlFormat
	}
	formats := map[string]string{".html": htmlFormat, ".htm": htmlFormat, ".md": "markdown", ".markdown": "markdown", ".json": "json"}
	return cmp.Or(formats[strings.ToLower(filepath.Ext(output))], "text")
}

// rows are the scenarios that the command line names, or the curated ones.
func (c *matrixCommand) rows(w *world) (rows []matrix.Row, err error) {
	if len(c.Specs) == 0 {
		rows, err = matrix.CuratedRows(&w.Suite)
	} else {
		var leftOut specfile.Problems
		rows, leftOut, err = matrix.NamedRows(&w.Suite, c.Specs)
		for _, problem := range leftOut {
			fmt.Fprintf(w.err, "mc: skipped: %v\n", problem)
		}
		for _, row := range rows {
			w.warnAbout(row.Spec)
			w.warnControlsUnchecked(row.Spec)
		}
	}
	if c.MaxStates > 0 {
		for i := range rows {
			rows[i].States = c.MaxStates
		}
	}
	return rows, err
}

// fill explores, with a line of progress now and then.
func (c *matrixCommand) fill(w *world, rows []matrix.Row, columns []matrix.Column) (*matrix.Table, error) {
	kept, err := c.results.open(w)
	if err != nil {
		return nil, err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	context.AfterFunc(ctx, stop) // a second Ctrl-C ends the process at once
	o := matrix.Options{Workers: c.Workers, Cache: kept, Differing: c.Changed}
	if o.Workers == 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	if c.Recorded {
		if o.Record, err = matrix.NewRecord(&w.Suite); err != nil {
			return nil, err
		}
	}
	if c.Causes {
		if o.Owners, err = matrix.NewOwners(&w.Suite, rows); err != nil {
			return nil, err
		}
	} else {
		o.Attribution = matrix.NewAttribution(&w.Suite, rows)
	}
	line := &progress.Line{Out: w.line, Terminal: w.errTTY}
	if !c.Quiet {
		o.Progress = func(p matrix.Progress) { line.Say(p.String()) }
	}
	if err := c.tells(w, &o); err != nil {
		return nil, err
	}
	table, err := matrix.Fill(ctx, rows, columns, o)
	line.Clear()
	var lost *matrix.KeepError
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(w.err, "mc: interrupted; if caching is on, the next run reuses the finished cells")
		return nil, ended{verdict.Interrupted}
	case errors.As(err, &lost), errors.As(err, new(*outputError)):
		return nil, &outputError{err}
	case err != nil:
		return nil, &faultError{err}
	}
	return table, nil
}

// tells asks for what a page and a program are told of violated cells: the command
// that shows each, and in a directory a page of it.
func (c *matrixCommand) tells(w *world, o *matrix.Options) error {
	if c.Format == htmlFormat || c.Format == "json" {
		o.Again = w.againIn
	}
	if !isDirectory(c.Output) {
		return nil
	}
	if err := os.MkdirAll(c.Output, 0o777); err != nil {
		return &outputError{fmt.Errorf("%w; nothing was checked; pass another directory to -o", err)}
	}
	o.Tell = func(s matrix.Story) (string, error) {
		page := s.Name + "." + htmlFormat
		told := render.Options{Replay: w.againIn(s), Text: tell.Options{Unicode: true}}
		return page, create(filepath.Join(c.Output, page), func(f io.Writer) error {
			return render.Render(f, s.Trace, htmlFormat, told)
		})
	}
	return nil
}

// againIn is the command that shows what a cell of a matrix says.
func (w *world) againIn(s matrix.Story) string {
	if s.Script || s.Row.Spec.Questions != nil || s.Entry.Given() != nil { // no flags say that
		name := s.Row.Spec.File()
		if _, embedded := w.Specs.Path(s.Row.Spec.Name); embedded {
			name = s.Row.Spec.Name
		}
		return program.Hint("mc matrix --columns ") + quoted(s.Column.Name) + " " + quoted(name)
	}
	words := []string{program.Hint("mc check --model"), quoted(s.Entry.Name())}
	set := acting(s.Entry, s.Job.Set)
	for _, name := range slices.Sorted(maps.Keys(set)) {
		words = append(words, "--set", quoted(wording.Constant(s.Entry.Name(), name)+"="+set[name]))
	}
	for _, rule := range s.Job.Without {
		words = append(words, "--without", quoted(rule))
	}
	if fairness := s.Job.Options.Fairness; fairness != "" {
		words = append(words, "--fairness", quoted(fairness))
	}
	return strings.Join(append(words, "--check", quoted(s.Row.Property)), " ")
}

// acting are constants without those that would cause a warning because they have no effect.
func acting(e registry.Entry, given map[string]string) map[string]string {
	set := maps.Clone(given)
	for {
		constants, err := e.Constants(set)
		if err != nil {
			return given
		}
		values, err := model.Resolve(constants, set)
		if err != nil || model.Idle(constants, values, set) == nil {
			return set
		}
		before := len(set)
		for _, one := range constants {
			if len(model.Unmet(constants, values, one.Needs)) > 0 {
				delete(set, one.Name)
			}
		}
		if len(set) == before {
			return set
		}
	}
}

// write renders the table.
func (c *matrixCommand) write(w *world, t *matrix.Table) error {
	style, out := w.style(false), w.out
	switch {
	case c.Output != "":
		style = report.Style{}
	case c.Format == "text":
		out = w.prose
	}
	style.Verbose = c.Verbose || len(c.Specs) > 0
	text := func(out io.Writer) error {
		err := t.Text(out, style)
		if err == nil && len(t.Columns) == 1 && !style.Verbose {
			_, err = fmt.Fprintln(out, "To see the other known bugs and each search result, add -v.")
		}
		return err
	}
	render := map[string]func(io.Writer) error{
		"text":     text,
		"markdown": t.Markdown, "json": t.JSON, htmlFormat: t.HTML,
	}[c.Format]
	switch {
	case isDirectory(c.Output):
		return create(filepath.Join(c.Output, "index.html"), render)
	case c.Output != "":
		return create(c.Output, render)
	}
	return written(render(out))
}

// compare holds the table against the recorded ones.
func (c *matrixCommand) compare(w *world, t *matrix.Table) error {
	recorded, err := matrix.ReadRecorded(w.Specs, append(w.Models.Families(), branchesTable)...)
	if err != nil {
		return err
	}
	differ, missing := t.Differences(recorded)
	for _, d := range differ {
		fmt.Fprintf(w.err, "mc: %s\n", d)
	}
	switch {
	case len(differ) > 0:
		fmt.Fprintf(w.err, "mc: %d cells differ from the precomputed results\n", len(differ))
		return ended{verdict.Unmet}
	case len(missing) > 0:
		return usage("--strict: there is no precomputed result for %s; remove those rows or columns", strings.Join(missing, ", "))
	}
	return nil
}
