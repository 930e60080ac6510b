package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
	"mc/internal/check/specfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/internal/cli/progress"
	"mc/internal/cli/suggest"
	"mc/internal/matrix"
	"mc/internal/report"
	"mc/internal/report/judge"
	"mc/traces/render"
	"mc/traces/tell"
)

// matrixCommand is mc matrix.
type matrixCommand struct {
	Specs []string `arg:"" optional:"" name:"spec" help:"The specs to show as table rows: spec files, directories or names of built-in specs. Default: the known bugs."`

	Columns   string `placeholder:"COLUMNS" help:"The Kafka versions to show as table columns, such as 3.9,4.1. Use \"releases\" for every Kafka release branch. By default, the table has one column for each major redesign of replication, such as KIP-101." generic:"Comma-separated protocol versions to compare (see mc list versions)."`
	Format    string `placeholder:"FORMAT" help:"Output format: text, markdown, json or html. Default: the format that the extension of -o FILE implies, or text."`
	JSON      bool   `name:"json" help:"Short for --format json."`
	Output    string `short:"o" placeholder:"FILE" help:"Write the table to FILE. If FILE is a directory name that ends in a slash, mc writes the table as HTML, with an HTML report for each counterexample."`
	MaxStates uint64 `placeholder:"N" help:"Maximum number of distinct states to search for each table cell. Default: 2,000,000, unless the table row sets its own limit."`
	Causes    bool   `help:"Confirm the fix of each violation by repeating the search with it, and add the fix of any violation that remains. This takes time. Without this flag, mc tests a fix only with the faults of one counterexample. A precomputed fix is tested again only with --strict as well."`
	Changed   bool   `help:"Show only rows whose results differ between columns."`
	Recorded  bool   `help:"Use the precomputed results shipped with mc, and search only the cells that have none. This is the default, except with --no-cache, --strict, --causes, --max-states or -o DIR/." generic:"Use the precomputed results of this program, and search only the cells that have none."`
	Strict    bool   `help:"Repeat the searches, and fail if a result differs from the precomputed result that ships with mc."`

	cmdbase.CacheFlags

	Workers int  `placeholder:"N" help:"Number of table cells to check in parallel. Default: one per CPU."`
	Quiet   bool `short:"q" help:"Do not print progress."`
	Verbose bool `short:"v" help:"For a single version, print the whole table with its search results instead of the list of that version's bugs."`

	pages *fileguard.Set // the files of the output directory
}

// Run fills the table and writes it.
func (c *matrixCommand) Run(env *environment) error {
	if c.JSON {
		c.Format = "json"
	}
	c.Format = cmp.Or(c.Format, tableFormat(c.Output))
	if err := c.contradictions(); err != nil {
		return err
	}
	rows, err := c.rows(env)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return exit.Usage("this program has no default matrix rows; name at least one spec")
	}
	if err := env.RefuseModes("--columns", c.Columns); err != nil {
		return err
	}
	columns, family, err := matrixColumns(rows[0].Entry.Variants(), c.Columns)
	if err != nil {
		return exit.Usage("--columns %s: %v", c.Columns, err)
	}
	for _, column := range columns {
		// A text table on standard output has the same remark in its legend.
		if column.Said != "" && (c.Format != "text" || c.Output != "") {
			fmt.Fprintf(env.Err, "mc: %s\n", column.Said)
		}
	}
	if c.Changed && len(columns) < 2 {
		return exit.Usage("--changed needs at least two columns, but got only %s; use --columns A,B", c.Columns)
	}
	if err := c.checkOutput(env); err != nil {
		return err
	}
	c.pages = &fileguard.Set{Kind: ownfile.MatrixPage}
	defer c.pages.Discard()
	table, err := c.fill(env, rows, columns)
	if err != nil {
		return err
	}
	table.Set = cmp.Or(family, table.Set)
	if strings.Contains(c.Columns, ",") {
		table.DifferFirst() // who names columns asks how they differ
	}
	if err := c.write(env, table); err != nil {
		return err
	}
	if c.Strict {
		return c.compare(env, table)
	}
	return nil
}

// checkOutput verifies that the table can be written, before the searches start.
func (c *matrixCommand) checkOutput(env *environment) error {
	switch {
	case c.Output == "":
		return nil
	case cmdbase.IsDirectory(c.Output):
		return exit.IO(fileguard.Permit(filepath.Join(c.Output, "index.html"), fileguard.Change{Kind: ownfile.MatrixPage}))
	}
	return env.Writable(c.Output)
}

func (c *matrixCommand) contradictions() error {
	if err := exit.Options(explorer.Options{Workers: c.Workers}); err != nil {
		return err
	}
	if c.Strict && c.Recorded {
		return exit.Usage("--strict must recompute the results to compare them; remove --recorded")
	}
	if c.Strict && c.MaxStates > 0 {
		return exit.Usage("--strict must use the state limits of the precomputed results; remove --max-states")
	}
	if c.Format != htmlFormat && cmdbase.IsDirectory(c.Output) {
		return exit.Usage("-o %s: only HTML output can go to a directory; use --format html, or name a file", c.Output)
	}
	if formats := []string{"text", "markdown", "json", htmlFormat}; !slices.Contains(formats, c.Format) {
		return unknownFormat(c.Format, formats)
	}
	return nil
}

// htmlFormat is the name of the format of pages.
const htmlFormat = "html"

// tableFormat returns the format that the name of an output implies.
func tableFormat(output string) string {
	if cmdbase.IsDirectory(output) {
		return htmlFormat
	}
	formats := map[string]string{".html": htmlFormat, ".htm": htmlFormat, ".md": "markdown", ".markdown": "markdown", ".json": "json"}
	return cmp.Or(formats[strings.ToLower(filepath.Ext(output))], "text")
}

// rows are the scenarios that the command line names, or the curated ones.
func (c *matrixCommand) rows(env *environment) (rows []matrix.Row, err error) {
	if len(c.Specs) == 0 {
		rows, err = matrix.CuratedRows(&env.Suite)
	} else {
		var leftOut specfile.Problems
		rows, leftOut, err = matrix.NamedRows(&env.Suite, c.Specs)
		for _, problem := range leftOut {
			fmt.Fprintf(env.Err, "mc: skipped: %v\n", problem)
		}
		for _, row := range rows {
			for _, warning := range row.Spec.Warnings {
				env.Warn(warning.Error())
			}
			env.WarnControlsUnchecked(row.Spec)
		}
	}
	if c.MaxStates > 0 {
		for i := range rows {
			rows[i].States = c.MaxStates
		}
	}
	return rows, err
}

// usesRecord reports whether the precomputed results may answer instead of searches.
// Even then, matrix.Record answers only for the rows and columns that were recorded.
func (c *matrixCommand) usesRecord(env *environment, rows []matrix.Row) bool {
	wantsFreshResults := c.Strict || c.NoCache || c.Cache == cmdbase.Off
	wantsMoreThanRecorded := c.Causes || c.MaxStates > 0 || cmdbase.IsDirectory(c.Output) // A directory gets the traces.
	hasRecordedRows := env.IsRecorded && slices.ContainsFunc(rows, matrix.Row.IsCurated)
	return c.Recorded || hasRecordedRows && !wantsFreshResults && !wantsMoreThanRecorded
}

// fill explores, with a line of progress now and then.
func (c *matrixCommand) fill(env *environment, rows []matrix.Row, columns []matrix.Column) (*matrix.Table, error) {
	kept, err := c.OpenCache(env.Environment)
	if err != nil {
		return nil, err
	}
	ctx, stop := cmdbase.Interruptible()
	defer stop()
	o := matrix.Options{Workers: c.Workers, Cache: kept, Differing: c.Changed}
	if o.Workers == 0 {
		o.Workers = runtime.GOMAXPROCS(0)
	}
	if c.usesRecord(env, rows) {
		if o.Record, err = matrix.NewRecord(&env.Suite); err != nil {
			return nil, err
		}
	}
	o.Attribution = matrix.NewAttribution(&env.Suite, rows)
	o.Attribution.Confirms, o.Attribution.Retests = c.Causes, c.Causes && c.Strict
	line := &progress.Line{Out: env.Status, Terminal: env.ErrIsTerminal}
	if !c.Quiet {
		o.Progress = func(p matrix.Progress) { line.Say(p.String()) }
	}
	if err := c.tells(env, &o); err != nil {
		return nil, err
	}
	table, err := matrix.Fill(ctx, rows, columns, o)
	line.Clear()
	var lost *matrix.KeepError
	switch {
	case errors.Is(err, context.Canceled):
		fmt.Fprintln(env.Err, "mc: interrupted; if caching is on, the next run reuses the finished cells")
		return nil, exit.Status(judge.Interrupted)
	case errors.As(err, &lost), exit.IsIO(err):
		return nil, exit.IO(err)
	case err != nil:
		return nil, exit.Fault(err)
	}
	return table, nil
}

// tells asks for what a page and a program are told of violated cells: the command
// that shows each, and in a directory a page of it.
func (c *matrixCommand) tells(env *environment, o *matrix.Options) error {
	if c.Format == htmlFormat || c.Format == "json" {
		o.Again = func(s matrix.Story) string { return suggest.Cell(env.Specs, s) }
	}
	if !cmdbase.IsDirectory(c.Output) {
		return nil
	}
	if err := os.MkdirAll(c.Output, 0o777); err != nil {
		return exit.IO(fmt.Errorf("%w; nothing was checked; pass another directory to -o", err))
	}
	o.Tell = func(s matrix.Story) (string, error) {
		page := s.Name + "." + htmlFormat
		told := render.Options{Replay: suggest.Cell(env.Specs, s), Text: tell.Options{Unicode: true}}
		return page, exit.IO(c.pages.Write(filepath.Join(c.Output, page), func(f io.Writer) error {
			return render.Render(f, s.Trace, htmlFormat, told)
		}))
	}
	return nil
}

// write renders the table.
func (c *matrixCommand) write(env *environment, t *matrix.Table) error {
	style, out := env.Style(false), env.Out
	switch {
	case c.Output != "":
		style = report.Style{}
	case c.Format == "text":
		out = env.Prose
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
	case cmdbase.IsDirectory(c.Output):
		if err := c.pages.Write(filepath.Join(c.Output, "index.html"), render); err != nil {
			return exit.IO(err)
		}
		return exit.IO(c.pages.Commit())
	case c.Output != "":
		return env.Create(c.Output, render)
	}
	return exit.IO(render(out))
}

// compare holds the table against the recorded ones.
func (c *matrixCommand) compare(env *environment, t *matrix.Table) error {
	recorded, err := matrix.ReadRecorded(env.Specs, append(env.Models.Families(), branchesTable)...)
	if err != nil {
		return err
	}
	differ, missing := t.Differences(recorded)
	for _, d := range differ {
		fmt.Fprintf(env.Err, "mc: %s\n", d)
	}
	switch {
	case len(differ) > 0:
		fmt.Fprintf(env.Err, "mc: %d cells differ from the precomputed results\n", len(differ))
		return exit.Status(judge.Unmet)
	case len(missing) > 0:
		return exit.Usage("--strict: there is no precomputed result for %s; remove those rows or columns", strings.Join(missing, ", "))
	}
	return nil
}
