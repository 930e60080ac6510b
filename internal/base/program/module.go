package program

import (
	"reflect"
	"strings"
)

// marker is a type of this package, whose import path reflection can report.
type marker struct{}

// ImportPath returns the import path of a directory of mc's module, such as "model/small".
// A release tag renames the module, so no string in the source may spell its path.
func ImportPath(dir string) string {
	return strings.TrimSuffix(reflect.TypeFor[marker]().PkgPath(), "internal/base/program") + dir
}
