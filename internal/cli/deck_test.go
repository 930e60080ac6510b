package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"mc/traces/render"
)

func TestDeckKeepsAnEditedSlide(t *testing.T) {
	dir := t.TempDir()
	env := &environment{prose: io.Discard, err: io.Discard}
	write := func(texts ...string) error {
		var slides []render.Slide
		for _, text := range texts {
			slides = append(slides, func(w io.Writer) error { _, err := io.WriteString(w, "<svg>"+text+"</svg>\n"); return err })
		}
		return env.writeDeck(dir, slides)
	}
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
