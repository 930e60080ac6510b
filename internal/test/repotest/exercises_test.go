//go:build exercises

package repotest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestExercises makes each change of docs/exercises in a copy of the checkout:
// it takes as many files by hand as docs/internals/changes.md says, passes its tests, and
// fails one where a part of it is left out.
func TestExercises(t *testing.T) {
	paths, err := filepath.Glob("docs/exercises/*.txt")
	if err != nil || len(paths) < 5 {
		t.Fatalf("%d exercises, %v", len(paths), err)
	}
	guide, err := os.ReadFile("docs/internals/changes.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".txt")
		t.Run(name, func(t *testing.T) {
			e := readExercise(t, path)
			if row := fmt.Sprintf("| %s | %d |", name, e.files); !strings.Contains(string(guide), row) {
				t.Errorf("docs/internals/changes.md has no row %q", row)
			}
			if n := len(e.byHand()); n != e.files {
				t.Errorf("%d files by hand, and it says %d: %v", n, e.files, e.byHand())
			}
			dir := checkout(t)
			for _, edit := range e.edits {
				if edit.file != e.unwired {
					edit.apply(t, dir)
				}
			}
			// A build error also fails go test, but shows nothing about the test.
			if out, err := goTest(dir, e.fails); err == nil || !strings.Contains(string(out), "--- FAIL") {
				t.Errorf("without %s, no test of go test %s fails:\n%s", e.unwired, e.fails, out)
			}
			for _, edit := range e.edits {
				if edit.file == e.unwired {
					edit.apply(t, dir)
				}
			}
			for _, test := range e.update {
				goTest(dir, test+" -update")
			}
			for _, test := range e.check {
				if out, err := goTest(dir, test); err != nil {
					t.Errorf("go test %s: %v\n%s", test, err, out)
				}
			}
			t.Logf("%s: %d files by hand: %s", name, len(e.byHand()), strings.Join(e.byHand(), ", "))
		})
	}
}

// byHand are the files that the exercise edits.
func (e *exercise) byHand() (files []string) {
	for _, edit := range e.edits {
		if !slices.Contains(files, edit.file) {
			files = append(files, edit.file)
		}
	}
	return files
}

// checkout copies the files of the repository.
func checkout(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	out, err := exec.Command("git", "ls-files", "-co", "--exclude-standard").Output()
	if err != nil {
		t.Fatal(err)
	}
	for name := range strings.Lines(string(out)) {
		name = strings.TrimSpace(name)
		data, err := os.ReadFile(name)
		if err != nil {
			continue // deleted, and not yet committed
		}
		to := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(to, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// goTest runs go test with the words of a line of an exercise.
func goTest(dir, words string) ([]byte, error) {
	// Only the outer test has a timeout, so that a slow machine cannot fail an exercise.
	cmd := exec.Command("go", append([]string{"test", "-timeout=0"}, strings.Fields(words)...)...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOFLAGS=-trimpath "+os.Getenv("GOFLAGS")) // what is not changed need not be compiled again
	return cmd.CombinedOutput()
}
