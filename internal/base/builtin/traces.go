package builtin

import (
	"io/fs"
	"path"
	"strings"
)

// tracesDir has the built-in traces. The name of a trace is that of its file without .json.
const tracesDir = "traces"

// Trace returns the path of the built-in trace with the given name.
func Trace(name string) (file string, ok bool) {
	file = Path(tracesDir + "/" + name + ".json")
	return file, !strings.Contains(name, "/") && Exists(file)
}

// Traces returns the names within files of the built-in traces, by the name of the trace.
func Traces(files fs.FS) map[string]string {
	byName := map[string]string{}
	if files != nil {
		all, _ := fs.Glob(files, tracesDir+"/*.json") // The pattern is valid.
		for _, file := range all {
			byName[strings.TrimSuffix(path.Base(file), ".json")] = file
		}
	}
	return byName
}
