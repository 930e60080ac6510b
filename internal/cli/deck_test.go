package cli

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/ownfile"
	"mc/internal/cli/cmdbase"
	"mc/traces/render"
)

// writeTextDeck writes a deck with a slide for each text.
func writeTextDeck(dir string, texts ...string) error {
	var slides []render.Slide
	for _, text := range texts {
		slides = append(slides, writerOf([]byte("<svg>"+text+"</svg>\n")))
	}
	env := &environment{&cmdbase.Environment{Prose: io.Discard, Err: io.Discard}}
	return env.writeDeck(dir, slides)
}

func TestViewerListsTheImagesOfItsFolder(t *testing.T) {
	dir := t.TempDir()
	if err := writeTextDeck(dir, "first", "second", "third"); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"slide-001-a.svg", "slide-1000.svg", "slide-999.SVG", "0 & #1 100%.svg", "._slide-001.svg", "notes.txt"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("<svg>mine</svg>"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(os.Mkdir(filepath.Join(dir, "old.svg"), 0o700), writeTextDeck(dir, "first", "second")); err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile(filepath.Join(dir, viewerName))
	var got []string
	for _, match := range regexp.MustCompile(`<img src="\./([^"]*)"`).FindAllStringSubmatch(string(page), -1) {
		got = append(got, match[1])
	}
	want := []string{"0%20&amp;%20%231%20100%25.svg", "slide-001.svg", "slide-001-a.svg", "slide-002.svg", "slide-999.SVG", "slide-1000.svg"}
	if err != nil || !slices.Equal(got, want) || strings.Contains(string(page), "second") {
		t.Errorf("the viewer has the images %q, or the text of a slide; want %q (error %v)", got, want, err)
	}
}

func TestDeckKeepsTheUsersIndexPage(t *testing.T) {
	for name, edit := range map[string]func(viewer string) string{
		"own page":          func(string) string { return "<h1>My course</h1>" },
		"empty page":        func(string) string { return "" },
		"edited viewer":     func(viewer string) string { return strings.Replace(viewer, "Slides", "Week 3", 1) },
		"exported explorer": func(string) string { return ownfile.Seal("<!doctype html>\n", ownfile.HTML, "") },
	} {
		dir := t.TempDir()
		file := filepath.Join(dir, viewerName)
		if err := writeTextDeck(dir, "one"); err != nil {
			t.Fatal(err)
		}
		viewer, err := os.ReadFile(file)
		own := edit(string(viewer))
		if err := errors.Join(err, os.WriteFile(file, []byte(own), 0o600), writeTextDeck(dir, "one", "two")); err != nil {
			t.Fatal(err)
		}
		page, _ := os.ReadFile(file) // A missing page differs too.
		if _, err := os.Stat(filepath.Join(dir, "slide-002.svg")); err != nil || string(page) != own {
			t.Errorf("%s: the page is now %.40q, and the new slide has the error %v", name, page, err)
		}
	}
}

func TestDeckKeepsAnEditedSlide(t *testing.T) {
	dir := t.TempDir()
	write := func(texts ...string) error { return writeTextDeck(dir, texts...) }
	read := func(name string) string {
		data, _ := os.ReadFile(filepath.Join(dir, name)) // A missing file has no text.
		return string(data)
	}
	if err := write("one", "two", "three"); err != nil {
		t.Fatal(err)
	}
	edited := strings.Replace(read("slide-002.svg"), "two", "mine", 1)
	if err := os.WriteFile(filepath.Join(dir, "slide-002.svg"), []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		slides    []string
		isRefused bool
		first     string
	}{
		{[]string{"uno", "two"}, false, "uno"},
		{[]string{"eins", "zwei"}, true, "uno"}, // The edit belongs to another slide.
		{[]string{"un"}, false, "un"},
	} {
		err := write(c.slides...)
		if (err != nil) != c.isRefused || read("slide-002.svg") != edited || read("slide-003.svg") != "" || !strings.Contains(read("slide-001.svg"), ">"+c.first+"<") {
			t.Errorf("%q: got the error %v, and the slides %q and %q", c.slides, err, read("slide-001.svg"), read("slide-002.svg"))
		}
	}
}

// Release 8a65e3532 drew every slide differently, so only the title identifies the slide that a user edited.
func TestDeckKeepsAnEditOfAnEarlierDrawing(t *testing.T) {
	for title, isKept := range map[string]bool{"Step 1: b1 crashes": true, "Step 1: b2 crashes": false} {
		dir := t.TempDir()
		file := filepath.Join(dir, "slide-001.svg")
		earlier := ownfile.SealSlide(`<svg aria-label="Step 1: b1 crashes"><pattern id="mc-hatch"/>text</svg>`+"\n", file)
		edited := strings.Replace(earlier, "text", "mine", 1)
		if err := os.WriteFile(file, []byte(edited), 0o600); err != nil {
			t.Fatal(err)
		}
		err := writeTextDeck(dir, `<g aria-label="`+title+`"/>`)
		if now, _ := os.ReadFile(file); (err == nil) != isKept || string(now) != edited {
			t.Errorf("%s: got the error %v, and the slide %q", title, err, now)
		}
	}
}
