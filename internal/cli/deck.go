package cli

// This file writes the slides of mc show -o DIR/, and the page that presents them.

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/base/fileguard"
	"mc/internal/base/lazyregexp"
	"mc/internal/base/ownfile"
	"mc/internal/cli/cmdbase"
	"mc/internal/cli/exit"
	"mc/traces/render"
)

// viewerName is the name of the page that presents a deck.
const viewerName = "index.html"

// writeDeck writes numbered slides and their viewer to a directory, and removes the other slides of an earlier deck.
// It keeps the user's own viewer, and the user's edit of a slide that the new deck also has.
// Any other file of the user that is in the way is an error.
func (env *environment) writeDeck(dir string, slides []render.Slide) error {
	if len(slides) == 0 {
		return exit.Usage("the comparison has no row for these steps, so there is no slide to write")
	}
	path := func(n int) string { return filepath.Join(dir, fmt.Sprintf("slide-%03d.svg", n)) }
	series, err := fileguard.NewSeries(ownfile.Slide, path)
	if err != nil {
		return exit.IO(err)
	}
	defer series.Discard()
	var files, edited []string
	for i, slide := range slides {
		file := path(i + 1)
		files = append(files, file)
		content, err := sealed(file, slide)
		if err == nil && ownfile.IsEditOf(file, content) {
			edited = append(edited, file)
		} else if err == nil {
			err = series.Write(file, writerOf(content))
		}
		if err != nil {
			return exit.IO(err)
		}
	}
	added, err := otherImages(dir, slices.Concat(files, series.Earlier()))
	if err != nil {
		return exit.IO(err)
	}
	viewer := filepath.Join(dir, viewerName)
	_, err = os.Lstat(viewer)
	writesViewer := errors.Is(err, fs.ErrNotExist) || ownfile.Slide.Matches(viewer)
	if writesViewer {
		if err := addViewer(series, viewer, slices.Concat(files, added)); err != nil {
			return exit.IO(err)
		}
	}
	if err := series.Commit(); err != nil {
		return exit.IO(err)
	}

	cmdbase.NotifyRemoved(env.Notify, series.Earlier())
	if edited != nil {
		env.Notify("kept your edits in " + english.List(edited, "and"))
	}
	summary := fmt.Sprintf("Wrote %s, starting with %s.\n", english.Count(len(slides), "slide"), path(1))
	if writesViewer {
		summary += fmt.Sprintf("To present the deck, open %s.\n", viewer)
	} else {
		env.Notify("kept your own " + viewer + "; to get a page that presents the slides, move that file and write the deck again")
	}
	if writesViewer && added != nil {
		env.Notify("the deck also has " + cmdbase.ListFiles(added))
	}
	_, err = io.WriteString(env.Prose, summary)
	return exit.IO(err)
}

// sealed returns the content of a file of a deck, with the checksum by which mc recognizes it.
func sealed(file string, write func(io.Writer) error) ([]byte, error) {
	var text strings.Builder
	err := write(&text)
	return []byte(ownfile.SealSlide(text.String(), file)), err
}

func writerOf(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

// otherImages returns the SVG files of a directory, apart from hidden and known ones.
func otherImages(dir string, known []string) (files []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		name, file := entry.Name(), filepath.Join(dir, entry.Name())
		isImage := strings.EqualFold(filepath.Ext(name), ".svg") && !strings.HasPrefix(name, ".")
		if !isImage || slices.Contains(known, file) {
			continue
		}
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			files = append(files, file)
		}
	}
	return files, err
}

// addViewer prepares the page that presents some images in the order of their names.
func addViewer(series *fileguard.Series, viewer string, images []string) error {
	var names []string
	for _, file := range images {
		names = append(names, filepath.Base(file))
	}
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(cmp.Compare(sortKey(a), sortKey(b)), cmp.Compare(a, b)) })
	content, err := sealed(viewer, func(w io.Writer) error { return render.WriteViewer(w, names) })
	if err != nil {
		return err
	}
	return series.Write(viewer, writerOf(content))
}

var digits = lazyregexp.New(`\d+`)

// sortKey orders the numbers in file names by value, and puts slide-003 before slide-003-notes.
func sortKey(name string) string {
	stem := strings.ToLower(strings.TrimSuffix(name, filepath.Ext(name)))
	return digits.ReplaceAllStringFunc(stem, func(number string) string { return fmt.Sprintf("%020s", number) })
}
