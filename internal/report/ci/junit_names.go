package ci

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// testCaseID identifies a JUnit test case. GitLab keeps only the first case with each ID.
type testCaseID struct{ class, name string }

// nameTestCases gives each claim a distinct ID. Cases that clash get their files as classes, and a number if
// that does not suffice. The others keep their IDs, by which CI systems find the history of a test.
func nameTestCases(all []claim) {
	files := map[testCaseID][]string{}
	for i, c := range all {
		id := testCaseID{c.of.Name, cmp.Or(c.name, c.of.Name)}
		all[i].testCase = id
		if c.state != observed && !slices.Contains(files[id], c.of.File) {
			files[id] = append(files[id], c.of.File)
		}
	}
	taken := map[testCaseID]bool{}
	for i, c := range all {
		if c.state == observed { // A warning is not a test case.
			continue
		}
		id := c.testCase
		if file := c.of.File; len(files[id]) > 1 && file != "" {
			id.class = filepath.ToSlash(strings.TrimSuffix(file, filepath.Ext(file)))
		}
		for n := 2; taken[id]; n++ {
			id.name = fmt.Sprintf("%s (%d)", c.testCase.name, n)
		}
		all[i].testCase, taken[id] = id, true
	}
}
