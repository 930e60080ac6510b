package page

// Packages report and tell set these functions, so that the commands can extend their pages without
// a public API. Both packages import this one, so the parameters cannot name their types.
var (
	// OfCheck returns the page of a *report.Report in a report.Style.
	OfCheck func(report, style any, labels Labels) *Page

	// OfSimulation returns the page of a *report.Simulation in a report.Style.
	OfSimulation func(simulation, style any, labels Labels) *Page

	// RowOfCheck returns a *report.Report as a row of a suite, with its name padded to a width.
	RowOfCheck func(report any, width int) Row

	// AddTrace adds a *traces.File to a page, with tell.Options. Unless expanded is set, each step has only a title.
	AddTrace func(p *Page, trace, options any, expanded bool, script *Outline)
)
