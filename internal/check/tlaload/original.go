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
// A folder that an earlier mc init wrote can have the copy of a retired module.
func Original(embedded fs.FS, file string) string {
	builtin.Mount(embedded)
	if name, ok := builtin.Find(embedded, sourcefs.Base(file)); ok {
		return builtin.Path(name)
	}
	if retired := builtin.InAllReleases(builtin.Path("tla/" + sourcefs.Base(file))); embedded != nil && len(retired) > 0 {
		return retired[0]
	}
	return ""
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
