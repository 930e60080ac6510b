package certificate

import (
	"bufio"
	"cmp"
	"fmt"
	"io"

	"mc/internal/base/english"
	"mc/internal/base/markup"
	"mc/internal/base/term"
	"mc/internal/check/cache"
	"mc/internal/report"
	"mc/model"
	"mc/traces/explanation/page"
)

// newWriter returns a writer for a width, or for 100 columns if the width is 0.
func newWriter(width int) *page.Writer { return &page.Writer{Width: cmp.Or(max(width, 0), 100)} }

// Text tells a difference to people.
func (d *Diff) Text(out io.Writer, style report.Style) error {
	w := newWriter(style.Width)
	w.Paragraph("", fmt.Sprintf("%s → %s", d.Names[0], d.Names[1]))
	for i, c := range d.Certifies {
		if i == 0 || c != d.Certifies[0] {
			w.Paragraph("  ", "The results for "+d.Names[i]+" cover "+c+".")
		}
	}
	for _, s := range d.sections() {
		if s.title != "" {
			fmt.Fprintln(w)
			w.Paragraph("", s.title)
		}
		for _, r := range s.rows {
			w.Paragraph("  ", r.name+": "+r.words)
			for i, step := range r.steps {
				w.Paragraph("    ", fmt.Sprintf("%d. %s", i+1, step))
			}
			for _, b := range r.below {
				w.Paragraph("    ", b)
			}
		}
		if s.note != "" {
			if s.title == "" {
				fmt.Fprintln(w)
			}
			w.Paragraph("", s.note)
		}
	}
	return w.Flush(out)
}

// Markdown tells a difference to those who review a change.
func (d *Diff) Markdown(out io.Writer) error {
	w := bufio.NewWriter(out)
	fmt.Fprintf(w, "## %s → %s\n", escaped(d.Names[0]), escaped(d.Names[1]))
	for _, s := range d.sections() {
		if s.title != "" {
			fmt.Fprintf(w, "\n### %s\n", escaped(s.title))
		}
		if len(s.rows) > 0 {
			fmt.Fprint(w, "\n| | |\n|---|---|\n")
		}
		for _, r := range s.rows {
			fmt.Fprintf(w, "| %s | %s |\n", escaped(r.name), escaped(r.words))
		}
		for _, r := range s.rows {
			if len(r.steps)+len(r.below) == 0 {
				continue
			}
			fmt.Fprintf(w, "\n<details><summary>%s: %s</summary>\n\n", escaped(r.name), english.Quantity(uint64(len(r.steps)), "step"))
			for i, step := range r.steps {
				fmt.Fprintf(w, "%d. %s\n", i+1, escaped(step))
			}
			for _, b := range r.below {
				fmt.Fprintf(w, "\n%s\n", escaped(b))
			}
			fmt.Fprint(w, "\n</details>\n")
		}
		if s.note != "" {
			fmt.Fprintf(w, "\n%s\n", escaped(s.note))
		}
	}
	return w.Flush()
}

func escaped(text string) string { return markup.Markdown(term.Visible(text)) }

// Line says in a line what a certificate is of.
func (f *File) Line(out io.Writer, width int, file string) error {
	text := fmt.Sprintf("%s: %s. The search found %s and reached depth %d. The certificate %s records this result for later verification, and covers %s.", f.Spec.Name, f.Verdict,
		english.Quantity(f.States.Distinct, "state"), f.States.Depth, file, f.Certifies)
	if f.Verdict == string(model.Holds) {
		text += " The verdict applies only to the recorded constants; mc check can find a violation with other bounds."
	}
	return (&page.Page{Scope: []string{text}}).Print(out, false, newWriter(width).Width)
}

// Verified says what came of holding a run to a certificate.
func (f *File) Verified(out io.Writer, width int, file string, again *File, depth int, differences []string) error {
	w := newWriter(width)
	compared := fmt.Sprintf("mc repeated the search to depth %d and found the same %s. mc also compared how often %s ran and the results of %s, and found no difference.",
		again.States.Depth, english.Quantity(again.States.Distinct, "state"), english.Quantity(uint64(len(f.Rules)), "action"), english.Quantity(uint64(len(f.Properties)), "property check"))
	if depth > 0 {
		compared = fmt.Sprintf("mc repeated the search to depth %d of %d and found the same %s. Deeper states were not verified.", depth,
			f.States.Depth, english.Quantity(again.States.Distinct, "state"))
	}
	if len(differences) > 0 {
		w.Wrap("", file+": the results differ from the certificate")
	} else {
		w.Wrap("", file+": the results match the certificate. "+compared)
	}
	w.Wrap("  ", differences...)
	if f.Program.Sum != again.Program.Sum {
		w.Wrap("", "The certificate was written by a different build (mc "+f.Program.Version+", "+f.Program.Sum+").")
	}
	return w.Flush(out)
}

// Foreign says of a certificate that another program made it.
func (f *File) Foreign(file string) []string {
	if here, err := cache.Program(); err != nil || here == f.Program.Sum {
		return nil
	}
	return []string{fmt.Sprintf("%s was written by a different build. Counts come from the certificate; traces come from the current model.", file)}
}
