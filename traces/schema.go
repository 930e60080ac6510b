package traces

// This file lists the versions of the file format.
//
// Each version has the keys of the earlier ones, and a reader decides by the keys that a file has.
// A trace therefore keeps its meaning when it is written again in the newest version.

import (
	"fmt"
	"slices"
)

// Schema names the version of the file format that [File.Write] uses, unless the trace is large. A
// large trace has another version, which stores each state as an edit of the previous one.
const Schema = "mc.trace/21"

// schemaEdited is the format in which a large trace is written. It stores each state as an edit.
const schemaEdited = "mc.trace/22"

// The formats that store edits have the even versions from firstEditedVersion on.
const (
	firstEditedVersion = 6
	lastVersion        = 22
)

// Schemas lists the versions of the file format that [Read] accepts, oldest first.
var Schemas = func() (names []string) {
	for version := 1; version <= lastVersion; version++ {
		names = append(names, fmt.Sprintf("mc.trace/%d", version))
	}
	return names
}()

// HasEdits reports whether f.Schema is a format for large traces, which stores each state as an
// edit of the previous one.
func (f *File) HasEdits() bool { return hasEdits(f.Schema) }

func hasEdits(schema string) bool {
	version := slices.Index(Schemas, schema) + 1
	return version >= firstEditedVersion && version%2 == 0
}
