// Package render exports a trace as text, Markdown, SVG, HTML or input for other tools.
//
//	f, err := render.Read(file) // mc's JSON or ITF
//	err = render.Render(os.Stdout, f, "svg", render.Options{})
//
// [Names] lists the formats, and [For] selects one by a file's extension. Diagrams are drawn from
// the views in the trace, so most formats do not need the model. A [Format] says which data from
// the model it can use, and the caller passes that data in [Options].
package render
