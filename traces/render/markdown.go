package render

import (
	"fmt"
	"io"
	"strings"

	"mc/internal/base/markup"
	"mc/traces"
	"mc/traces/explanation"
	"mc/traces/tell"
)

// renderMarkdown writes a trace for an issue or a pull request. It has the short layout and then the long one.
func renderMarkdown(w io.Writer, f *traces.File, o Options) error {
	var out strings.Builder
	fmt.Fprintf(&out, "## %s\n\n", markup.Markdown(tell.Heading(f)))
	if f.Property.Name != "" {
		fmt.Fprintf(&out, "**%s** %s · ", markup.Markdown(string(f.Verdict)), code(f.Property.Name))
	}
	fmt.Fprintf(&out, "%s\n\n", markup.Markdown(tell.Origin(f)))

	x := explanation.Of(explanation.Run{Trace: f})
	short, long := tell.Options{Unicode: true, Short: true, Watched: o.Text.Watched}, tell.Options{Unicode: true, Unfolded: true}
	out.WriteString(fenced(tell.Page(x, short).Steps + x.Trace.RemainingLine()))
	x.Trace = x.Trace.WithoutSummary()
	fmt.Fprintf(&out, "### Every step in detail\n\n%s", fenced(tell.Page(x, long).Steps))
	if c := o.Comparison; c != nil {
		var text strings.Builder
		if err := tell.Comparison(&text, c, short); err != nil {
			return err
		}
		fmt.Fprintf(&out, "### The same steps under %s\n\n%s", markup.Markdown(c.Label(1)), fenced(text.String()))
	}
	if o.Replay != "" {
		fmt.Fprintf(&out, "Replay: %s\n", code(o.Replay))
	}
	_, err := io.WriteString(w, strings.TrimRight(out.String(), "\n")+"\n")
	return err
}

// fenced returns a code block that its text cannot close, and the empty line after it.
func fenced(text string) string {
	fence := ticks(text, 3)
	return fence + "text\n" + strings.TrimRight(text, "\n") + "\n" + fence + "\n\n"
}

// code is text as code, whatever is in it.
func code(text string) string {
	fence := ticks(text, 1)
	if strings.HasPrefix(text, "`") || strings.HasSuffix(text, "`") {
		text = " " + text + " " // taken off again by who reads it
	}
	return fence + text + fence
}

// ticks are more back-ticks, and at least n, than follow each other in text.
func ticks(text string, n int) string {
	for strings.Contains(text, strings.Repeat("`", n)) {
		n++
	}
	return strings.Repeat("`", n)
}
