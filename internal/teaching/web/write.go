package web

import (
	"encoding/json"
	"fmt"
	"html"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
)

// ExportSite writes the page to a directory, with its engine: the program built for browsers, and its loader.
func (e *Engine) ExportSite(dir string, engine, loader []byte) error {
	start, err := e.startElements()
	if err != nil {
		return err
	}
	return write(dir, engine, loader, start)
}

// ExportPage returns the files of [Engine.ExportSite] as one HTML page.
func (e *Engine) ExportPage(engine, loader []byte) ([]byte, error) {
	start, err := e.startElements()
	if err != nil {
		return nil, err
	}
	return oneFile(Site(), engine, loader, start)
}

// startElements returns the pictures of the start page and the lessons, which then play before the engine has loaded.
func (e *Engine) startElements() (string, error) {
	tabs, err := e.startTabs()
	if err != nil {
		return "", err
	}
	table, err := e.table()
	if err != nil {
		return "", err
	}
	stored := map[string]any{"mc-start": map[string]any{"tabs": tabs, "table": table}}
	for _, l := range e.lessons() {
		if page, err := e.lesson(l.Name); err == nil { // The engine reports an invalid lesson when a reader opens it.
			stored["mc-lesson-"+strings.ToLower(l.Name)] = page
		}
	}
	var elements strings.Builder
	for _, id := range slices.Sorted(maps.Keys(stored)) {
		text, err := json.Marshal(stored[id]) // The encoder escapes "<", so the text cannot end its element.
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&elements, `<script type="application/json" id="%s">%s</script>`+"\n", html.EscapeString(id), text)
	}
	return elements.String(), nil
}

// withStart adds an element to the end of the page.
func withStart(page, element string) string {
	return strings.Replace(page, "</body>", element+"</body>", 1)
}

// sealed adds a checksum to a file of the site, so that a later export can tell whether the user edited it.
func sealed(name string, text []byte) []byte {
	comment := ownfile.JavaScript
	if filepath.Ext(name) == ".html" {
		comment = ownfile.HTML
	}
	return []byte(ownfile.Seal(strings.TrimSuffix(string(text), "\n")+"\n", comment, ""))
}

func write(path string, engine, loader []byte, start string) error {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return err
	}
	files := fileguard.Set{Kind: ownfile.SiteFile(filepath.Join(path, "index.html"))}
	defer files.Discard()
	err := fs.WalkDir(Site(), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(Site(), name)
		if err != nil {
			return err
		}
		if name == "index.html" {
			text = []byte(withStart(string(text), start))
		}
		return files.WriteBytes(filepath.Join(path, filepath.FromSlash(name)), sealed(name, text))
	})
	if err != nil {
		return err
	}
	if err := files.WriteBytes(filepath.Join(path, "wasm_exec.js"), sealed("wasm_exec.js", loader)); err != nil {
		return err
	}
	if err := files.WriteBytes(filepath.Join(path, "mc.wasm"), engine); err != nil {
		return err
	}
	return files.Commit()
}
