package render

// This file writes the page that presents a deck.

import (
	_ "embed"
	"html/template"
	"io"
	"net/url"
)

var (
	//go:embed page/viewer.html
	viewerHTML string
	//go:embed page/viewer.js
	viewerJS string
)

// WriteViewer writes an HTML page that presents the named images, which are in the directory of the page.
// The page needs no server, and prints one image on each sheet.
func WriteViewer(w io.Writer, images []string) error {
	type image struct {
		Number  int
		Address string
	}
	var content struct {
		Images []image
		JS     template.JS
	}
	content.JS = template.JS(viewerJS)
	for i, name := range images {
		content.Images = append(content.Images, image{i + 1, "./" + url.PathEscape(name)})
	}
	viewer, err := template.New("viewer").Parse(viewerHTML)
	if err != nil {
		return err
	}
	return viewer.Execute(w, content)
}
