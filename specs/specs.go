// Package specs embeds the specs that ship with mc. A spec is a YAML file that describes one check.
// The package also embeds TLA+ modules, saved traces, the recorded tables of mc matrix, and the
// data files of mc assess, mc why and mc learn.
//
// The name of a spec is its file name without .yaml. Directories only group specs.
//
// A program that imports this package can pass the path of an embedded module to tla.Load, as in
// builtin:/tla/KafkaReplication.tla. It can also pass the name of a file in the directory traces,
// without .json, to mctest.Trace.
package specs

import (
	"embed"
	"io/fs"

	"mc/internal/base/builtin"
)

// Files holds mc's built-in specs and data files. To add them to your own command, pass Files to
// run.Main in run.Specs.
var Files fs.FS = files

// Importing this package is how a program that has no suite, such as a test, asks for the built-in modules and traces.
func init() { builtin.Shipped = Files }

//go:embed *.yaml */*.yaml */*.yml help/*.json matrix/*.json tla/*.tla tla/*.cfg tla/*.json tla/*.ndjson traces/*.json traces/recovery.txt released
var files embed.FS
