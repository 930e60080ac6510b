package cli

// This file writes the slides of mc show -o DIR/.

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
	"mc/internal/cli/exit"
	"mc/traces/render"
)

// writeDeck writes numbered slides to a directory, and removes the other slides of an earlier deck.
// It keeps the user's edit of a slide that has not changed. Any other file of the user that is in the way is an error.
func (env *environment) writeDeck(dir string, slides []render.Slide) error {
	if len(slides) == 0 {
		return usage("the comparison has no row for these steps, so there is no slide to write")
	}
	path := func(n int) string { return filepath.Join(dir, fmt.Sprintf("slide-%03d.svg", n)) }
	series, err := fileguard.NewSeries(ownfile.Slide, path)
	if err != nil {
		return exit.IO(err)
	}
	defer series.Discard()
	var edited []string
	for i, slide := range slides {
		var svg strings.Builder
		if err := slide(&svg); err != nil {
			return exit.IO(err)
		}
		file := path(i + 1)
		content := []byte(ownfile.SealSlide(svg.String(), file))
		if ownfile.IsEditOf(file, content) {
			edited = append(edited, file)
			continue
		}
		write := func(w io.Writer) error { _, err := w.Write(content); return err }
		if err := series.Write(file, write); err != nil {
			return exit.IO(err)
		}
	}
	if err := series.Commit(); err != nil {
		return exit.IO(err)
	}
	notifyRemoved(env.notify, series.Earlier())
	if edited != nil {
		env.notify("kept your edits in " + english.List(edited, "and"))
	}
	_, err = fmt.Fprintf(env.prose, "Wrote %s, starting with %s.\n", english.Count(len(slides), "slide"), path(1))
	return exit.IO(err)
}
