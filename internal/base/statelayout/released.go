package statelayout

import (
	_ "embed"
	"reflect"
	"strings"

	"mc/internal/base/program"
)

// released lists the state types of release f4025b4, whose files hold digests without
// a layout. Never change a layout in it. If a type moves or is renamed, update its name.
//
//go:embed released.txt
var released string

// Released returns the layout that released digests of t use, or "" if there is none.
func Released(t reflect.Type) string {
	for line := range strings.Lines(released) {
		if name, layout, _ := strings.Cut(line, " "); program.ImportPath(name) == t.PkgPath()+"."+t.Name() {
			return strings.TrimSpace(layout)
		}
	}
	return ""
}
