package tlaload

// This file relates a user's copy of a TLA+ module to the built-in original.

import (
	"io/fs"
	"strings"

	"mc/internal/base/bounded"
	"mc/internal/base/builtin"
	"mc/internal/base/sourcefs"
	"mc/internal/base/textenc"
)

// Original returns the path of the embedded file that has the same name as a file, or "".
func Original(embedded fs.FS, file string) string {
	name, ok := builtin.Find(embedded, sourcefs.Base(file))
	if !ok {
		return ""
	}
	builtin.Mount(embedded)
	return builtin.Path(name)
}

// EditedModule returns the name of the first of some files that is an edited copy of an embedded module, or "".
func EditedModule(embedded fs.FS, files []string) string {
	text := func(file string) string {
		data, _ := bounded.ReadRegular(file, 16*bounded.MiB) // An unreadable copy counts as edited.
		return textenc.Decode(data)
	}
	for _, file := range files {
		name, isModule := strings.CutSuffix(sourcefs.Base(file), ".tla")
		if !isModule || builtin.Is(file) {
			continue
		}
		if original := Original(embedded, file); original != "" && text(original) != text(file) {
			return name
		}
	}
	return ""
}
