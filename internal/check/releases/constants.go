package releases

// This file combines the constants of a release with those of its fixes.

import (
	"errors"
	"maps"

	"mc/internal/base/collect"
	"mc/internal/check/registry"
	"mc/model/profile/wording"
)

// applicable returns set without the constants whose mechanism is absent under the others.
func applicable(e *registry.Entry, set map[string]string) map[string]string {
	set = collect.Merged(set)
	for range len(set) {
		_, err := e.Constants(set)
		refused, ok := errors.AsType[*wording.Inapplicable](err)
		if !ok {
			break
		}
		maps.DeleteFunc(set, func(name, _ string) bool { return name == refused.Name })
	}
	return set
}
