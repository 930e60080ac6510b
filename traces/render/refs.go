package render

import (
	"regexp"
	"slices"
)

var lookupCode = regexp.MustCompile(`^[RVAK]\d+[a-z]?$`)

// displayedRefs keeps tickets and KIPs and drops lookup aliases such as R07.
func displayedRefs(refs []string) []string {
	return slices.DeleteFunc(slices.Clone(refs), lookupCode.MatchString)
}
