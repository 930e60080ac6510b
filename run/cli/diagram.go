package cli

// This file chooses between the diagram and the variables of a TLA+ trace.

import (
	"slices"
	"strings"

	"mc/internal/bounded"
	"mc/internal/builtin"
	"mc/internal/textenc"
	"mc/model"
	"mc/traces"
)

// variablesFlag turns off the diagram of a TLA+ trace.
type variablesFlag struct {
	Variables bool `help:"List the variables of a TLA+ trace, even if its module defines a TraceDiagram."`
}

// present prepares a TLA+ trace for display. A file or a cached result has neither a diagram nor
// the reasons for a deadlock or a cycle, so present replays a stored trace that may have them.
// It ignores other traces.
func (v variablesFlag) present(w *world, f *traces.File, stored bool) {
	if f == nil || f.Source == nil {
		return
	}
	if v.Variables {
		f.DropDiagram()
	}
	if stored && (f.Loop != nil || f.Property.Name == model.DeadlockName || !v.Variables && mentionsDiagram(f)) {
		recall(w, f)
	}
}

// mentionsDiagram avoids loading a specification without the operator, which can be slow.
func mentionsDiagram(f *traces.File) bool {
	source, err := f.Source.Find()
	return err == nil && slices.ContainsFunc(source.Files, func(file traces.SourceFile) bool {
		data, _ := bounded.ReadRegular(file.Path, 16*bounded.MiB) // An unreadable file defines nothing.
		return builtin.Is(file.Path) || strings.Contains(textenc.Decode(data), "TraceDiagram")
	})
}
