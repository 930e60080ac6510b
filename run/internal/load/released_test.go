package load

import (
	"archive/zip"
	"bytes"
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/base/textenc"
	"mc/internal/test/testtier"
)

var update = flag.Bool("update", false, "rewrite released_specs.txt")

const (
	repository = "../../.."
	outdated   = "released_specs.txt is out of date; run go test ./run/internal/load -run TestReleasedSpecsAreListed -update"
)

// releasedCommits returns the releases that .ci/api lists, and the first line of their list of digests.
func releasedCommits(t *testing.T) (commits []string, header string) {
	script, err := os.ReadFile(repository + "/.ci/api")
	match := regexp.MustCompile(`(?m)^releases=\(([^)]+)\)`).FindSubmatch(script)
	if match == nil {
		t.Fatalf(".ci/api lists no releases: %v", err)
	}
	commits = strings.Fields(string(match[1]))
	return commits, "# Generated digests of the built-in specs of " + strings.Join(commits, " ") + "."
}

func TestReleasedSpecsCoverEveryRelease(t *testing.T) {
	if _, header := releasedCommits(t); !strings.HasPrefix(releasedSpecs, header) {
		t.Error(outdated)
	}
}

func TestReleasedSpecsAreListed(t *testing.T) {
	testtier.Long(t)
	commits, header := releasedCommits(t)
	var digests []string
	for _, commit := range commits {
		digests = append(digests, specDigestsOf(t, commit)...)
	}
	slices.Sort(digests)
	want := header + "\n" + strings.Join(slices.Compact(digests), "\n") + "\n"
	if *update {
		if err := os.WriteFile("released_specs.txt", []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if textenc.Decode([]byte(releasedSpecs)) != want {
		t.Error(outdated)
	}
}

func specDigestsOf(t *testing.T, commit string) (digests []string) {
	data, err := exec.Command("git", "-C", repository, "archive", "--format=zip", "-0", commit, "specs").Output()
	if err != nil {
		t.Skipf("the test needs git and commit %s: %v", commit, err)
	}
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range archive.File {
		if !strings.HasSuffix(file.Name, ".yaml") || strings.Contains(file.Name, "/testdata/") {
			continue
		}
		text, err := fs.ReadFile(archive, file.Name)
		if err != nil {
			t.Fatal(err)
		}
		digests = append(digests, specDigest(textenc.Decode(text)))
	}
	return digests
}
