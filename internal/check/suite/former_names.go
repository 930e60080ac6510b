package suite

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/model/former"
)

// refuseFormerNames reports the first value that has a name which only stored files may use.
func refuseFormerNames(entry *registry.Entry, values map[string]string, place func(name string) string) error {
	table := former.Of(entry.Name())
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if current, isFormer := table.Constants[name]; isFormer {
			return fmt.Errorf("%s: the constant %s is now called %s; write %[3]s=%s", place(name), name, current, values[name])
		}
		if successors := table.Splits[name]; successors != nil {
			return fmt.Errorf("%s: the constant %s was split; set %s instead", place(name), name, strings.Join(successors, " and "))
		}
	}
	return nil
}
