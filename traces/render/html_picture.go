package render

// This file adds the cluster picture to the HTML page.

import (
	"encoding/json"
	"strings"

	"mc/model/view/stateview"
	"mc/traces"
	"mc/traces/explanation/storyboard"
)

// sharedView returns the script and the style sheet of a view that the page shares with the explorer.
func sharedView(name string) (js, css string) {
	script, _ := stateview.Files.ReadFile(name + ".js") // Both files are embedded.
	style, _ := stateview.Files.ReadFile(name + ".css")
	return "'use strict';\n" + strings.ReplaceAll(string(script), "\nexport function ", "\nfunction "), string(style)
}

// packedPictures holds pictures by version and step. Most steps change few nodes, so each
// distinct node and log is stored once, in Parts.
type packedPictures struct {
	Parts []json.RawMessage `json:"parts"`
	Sides [][]packedPicture `json:"sides"`
}

type packedPicture struct {
	*stateview.Picture
	Nodes [][2]int `json:"nodes"` // the indexes of each node and of its log
}

func pack(sides [][]*stateview.Picture) *packedPictures {
	if sides == nil {
		return nil
	}
	out, known := &packedPictures{Sides: make([][]packedPicture, len(sides))}, map[string]int{}
	index := func(part any) int {
		text, _ := json.Marshal(part) // A picture has only plain values.
		if _, stored := known[string(text)]; !stored {
			known[string(text)], out.Parts = len(out.Parts), append(out.Parts, text)
		}
		return known[string(text)]
	}
	for i, pictures := range sides {
		for _, picture := range pictures {
			packed := packedPicture{Picture: picture, Nodes: [][2]int{}}
			for _, node := range picture.Nodes {
				log := index(node.Log)
				node.Log = nil
				packed.Nodes = append(packed.Nodes, [2]int{index(node), log})
			}
			out.Sides[i] = append(out.Sides[i], packed)
		}
	}
	return out
}

// pagePictures returns the picture of each state, for the trace and for the other version
// if c is not nil. A TLA+ trace has pictures only if it has a replica diagram.
func pagePictures(f *traces.File, c *traces.Comparison, show map[string]string) [][]*stateview.Picture {
	if f.Source != nil && !stateview.HasLogs(f.Start.View) {
		return nil
	}
	painter := stateview.Painter{Show: show, Brief: true}
	sides := [][]*stateview.Picture{storyboard.Of(f, painter)}
	if c != nil {
		sides = append(sides, storyboard.OfOther(c, painter))
	}
	return sides
}
