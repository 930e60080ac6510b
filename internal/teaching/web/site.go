package web

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"mc/model/view/stateview"
)

//go:embed site/*.html site/*.css site/*.js
var embedded embed.FS

// Site are the files of the page as any web server may have them; beside them belong the
// engine, [EngineFile], and the loader that comes with Go, wasm_exec.js.
func Site() fs.FS {
	site, err := fs.Sub(embedded, "site")
	if err != nil {
		panic(err) // it is embedded
	}
	return union{site, stateview.Files}
}

// union has the files of several file systems without subdirectories.
type union []fs.FS

func (u union) Open(name string) (f fs.File, err error) {
	for _, files := range u {
		if f, err = files.Open(name); err == nil {
			break
		}
	}
	return f, err
}

func (u union) ReadDir(name string) (all []fs.DirEntry, err error) {
	for _, files := range u {
		entries, err := fs.ReadDir(files, name)
		if err != nil {
			return nil, err
		}
		all = append(all, entries...)
	}
	slices.SortFunc(all, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return all, nil
}

// index is the page that asks the server rather than an engine of its own.
func index() (string, error) {
	page, err := fs.ReadFile(Site(), "index.html")
	return strings.Replace(string(page), `data-engine="wasm"`, `data-engine="server"`, 1), err
}
