package repotest

import (
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

func TestArchiveHasTheTargetsOfItsLinks(t *testing.T) {
	if err := exec.Command("bash", "-c", "git ls-files --error-unmatch README.md").Run(); err != nil {
		t.Skipf("the test needs bash and a git checkout: %v", err)
	}
	out, err := exec.Command("bash", "packaging/files.sh").Output()
	if err != nil {
		t.Fatal(err)
	}
	files := strings.Split(strings.TrimSpace(string(out)), "\n")
	if !slices.Contains(files, "DEVELOPING.md") {
		t.Fatalf("the archive lacks DEVELOPING.md: %q", files)
	}
	for _, link := range linksOutside(t, files) {
		t.Errorf("%s is not in the release archive; add it to git or to packaging/files.sh", link)
	}
	if linksOutside(t, []string{"DEVELOPING.md"}) == nil {
		t.Error("an archive with only DEVELOPING.md has no broken link")
	}
}

// linksOutside returns "page: target" for each relative link whose target is neither one of the files nor a directory of one.
func linksOutside(t *testing.T, files []string) (broken []string) {
	included := map[string]bool{".": true}
	for _, file := range files {
		for ; !included[file]; file = path.Dir(file) {
			included[file] = true
		}
	}
	for _, file := range files {
		if path.Ext(file) != ".md" || strings.Contains(file, "testdata/") {
			continue
		}
		page, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, link := range linkTargets(string(page)) {
			target, _, _ := strings.Cut(link, "#")
			if !strings.Contains(target, ":") && !included[path.Join(path.Dir(file), target)] {
				broken = append(broken, file+": "+target)
			}
		}
	}
	return broken
}
