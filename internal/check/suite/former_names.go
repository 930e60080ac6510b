package suite

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mc/model/former"
)

// RefuseFormerNames reports the first value that has a name which only stored files may use.
func RefuseFormerNames(model string, values map[string]string) error {
	table := former.Of(model)
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if current, isFormer := table.Constants[name]; isFormer {
			return fmt.Errorf("%[1]s=%[2]s: the constant %[1]s is now called %[3]s; write %[3]s=%[2]s", name, values[name], current)
		}
		if successors := table.Splits[name]; successors != nil {
			return fmt.Errorf("%[1]s=%[2]s: the constant %[1]s was split; set %[3]s instead", name, values[name], strings.Join(successors, " and "))
		}
	}
	return nil
}
