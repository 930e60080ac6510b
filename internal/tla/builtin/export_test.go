package builtin

import (
	"slices"
)

// Names returns the sorted names of all operators.
func Names() []string {
	var names []string
	for module, ops := range modules() {
		for name := range ops {
			names = append(names, module+"!"+name)
		}
	}
	slices.Sort(names)
	return names
}
