package traces

// This file lists the versions of the file format.
//
// Each version has the keys of the earlier ones, and a reader decides by the keys that a file has.
// A trace therefore keeps its meaning when it is written again in the newest version.

import (
	"fmt"
	"slices"
)

// Schema is the format in which a trace is written, unless it is large.
const Schema = "mc.trace/21"

// schemaEdited is the format in which a large trace is written. It stores each state as an edit.
const schemaEdited = "mc.trace/22"

// The formats that store edits have the even versions from firstEditedVersion on.
const (
	firstEditedVersion = 6
	lastVersion        = 22
)

// Schemas are the formats that [Read] accepts, in the order of their versions.
var Schemas = func() (names []string) {
	for version := 1; version <= lastVersion; version++ {
		names = append(names, fmt.Sprintf("mc.trace/%d", version))
	}
	return names
}()

// HasEdits reports whether the format of f stores each state as an edit, as that of a large trace does.
func (f *File) HasEdits() bool { return hasEdits(f.Schema) }

func hasEdits(schema string) bool {
	version := slices.Index(Schemas, schema) + 1
	return version >= firstEditedVersion && version%2 == 0
}
