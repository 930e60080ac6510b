package suite

import (
	"maps"
)

// Apart are the options of a search that decide no result that is kept, and why not.
func Apart() map[string]string { return maps.Clone(apart) }
