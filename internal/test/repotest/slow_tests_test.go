package repotest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// .ci/run skips the listed names in every package, but .ci/full runs them only in the
// listed packages. A test with the same name in another package would never run.
func TestSlowTestsExistOnce(t *testing.T) {
	list, err := os.ReadFile(".ci/slow-tests")
	if err != nil {
		t.Fatal(err)
	}
	packages := packagesByTest(t)
	for line := range strings.Lines(string(list)) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		dir, name, _ := strings.Cut(line, " ")
		name, _, isSubtest := strings.Cut(name, "/")
		switch found := packages[name]; {
		case !slices.Contains(found, dir):
			t.Errorf(".ci/slow-tests lists %s, but %s has no such test", name, dir)
		case len(found) > 1 && !isSubtest:
			t.Errorf(".ci/slow-tests lists %s, which exists in %v; give each test its own name", name, found)
		}
	}
}

// packagesByTest maps the name of each test to the directories that declare it.
func packagesByTest(t *testing.T) map[string][]string {
	t.Helper()
	declaration := regexp.MustCompile(`\nfunc (Test\w+)\(`)
	packages := map[string][]string{}
	err := filepath.WalkDir(".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		for _, match := range declaration.FindAllStringSubmatch(string(source), -1) {
			packages[match[1]] = append(packages[match[1]], filepath.ToSlash(filepath.Dir(path)))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return packages
}
