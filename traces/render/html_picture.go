package render

// This file adds the cluster picture to the HTML page.

import (
	"encoding/json"
	"strings"

	"mc/internal/stateview"
	"mc/model"
	"mc/traces"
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
func pagePictures(f *traces.File, c *traces.Comparison) [][]*stateview.Picture {
	if f.Source != nil && !stateview.HasLogs(f.Start.View) {
		return nil
	}
	painter := stateview.Painter{Model: f.Model, Brief: true, Durability: stateview.DurabilityOf(f.Model, f.Constants)}
	other := painter
	sides := [][]*stateview.Picture{{painter.Next(f.Start.View, nil)}}
	for i := range f.Steps {
		sides[0] = append(sides[0], painter.Next(f.Frame(i+1).View, f.Steps[i].Arrows))
	}
	if c == nil {
		return sides
	}
	sides, other.Durability = append(sides, nil), stateview.DurabilityOf(f.Model, c.Constants)
	for _, pair := range c.Pairs {
		var messages []model.Arrow
		for _, extra := range pair.Extra {
			messages = append(messages, extra.Arrows...)
		}
		if pair.Other != nil {
			messages = append(messages, pair.Other.Arrows...)
		}
		sides[1] = append(sides[1], other.Next(pair.Frame.View, messages))
	}
	return sides
}
