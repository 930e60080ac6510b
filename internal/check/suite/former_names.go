package suite

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/model/former"
)

// CurrentNames returns the constants of a model that have replaced a former name, or nil.
func CurrentNames(model, name string) []string {
	table := former.Of(model)
	if current, isFormer := table.Constants[name]; isFormer {
		return []string{current}
	}
	return table.Splits[name]
}

// RefuseFormerNames reports the first value that has a name which only stored files may use.
func RefuseFormerNames(model string, values map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		current := CurrentNames(model, name)
		if len(current) == 1 {
			return fmt.Errorf("%[1]s=%[2]s: the constant %[1]s is now called %[3]s; write %[3]s=%[2]s", name, values[name], current[0])
		}
		if current != nil {
			return fmt.Errorf("%[1]s=%[2]s: the constant %[1]s was split; set %[3]s instead", name, values[name], strings.Join(current, " and "))
		}
	}
	return nil
}
