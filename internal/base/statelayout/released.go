package statelayout

import (
	_ "embed"
	"reflect"
	"strings"
)

// released lists the state types of release f4025b4, whose files hold digests without
// a layout. Never change a layout in it. If a type moves or is renamed, update its name.
//
//go:embed released.txt
var released string

// Released returns the layout that released digests of t use, or "" if there is none.
func Released(t reflect.Type) string {
	// Release tags have another module path.
	module := strings.TrimSuffix(reflect.TypeFor[Layout]().PkgPath(), "internal/base/statelayout")
	for line := range strings.Lines(released) {
		if name, layout, _ := strings.Cut(line, " "); module+name == t.PkgPath()+"."+t.Name() {
			return strings.TrimSpace(layout)
		}
	}
	return ""
}
