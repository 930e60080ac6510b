package repotest

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// exercise is a worked example of a change, as a file in docs/exercises has it.
type exercise struct {
	files   int      // to be edited by hand
	update  []string // tests that write what is generated
	check   []string // tests that pass then
	unwired string   // the edit that is easily forgotten
	fails   string   // the test that then fails
	edits   []edit
}

// edit is a part of a change: a new file, or lines beside an anchor in one
// that is there.
type edit struct {
	file, side, anchor string // side is "after", "before", "end", or "" for a new file
	text               string
}

// TestExercisesApply checks that every file and line that an exercise edits still exists.
// TestExercises, which is slow, also runs the tests of each exercise.
func TestExercisesApply(t *testing.T) {
	paths, err := filepath.Glob("docs/exercises/*.txt")
	if err != nil || len(paths) == 0 {
		t.Fatalf("%d exercises, %v", len(paths), err)
	}
	for _, path := range paths {
		dir, edits := t.TempDir(), readExercise(t, path).edits
		for _, edit := range edits {
			to := filepath.Join(dir, edit.file)
			if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
				t.Fatal(err)
			}
			if text, err := os.ReadFile(edit.file); err == nil { // The method apply reports a missing file.
				if err := os.WriteFile(to, text, 0o644); err != nil {
					t.Fatal(err)
				}
			}
		}
		for _, edit := range edits {
			edit.apply(t, dir)
		}
	}
}

func readExercise(t *testing.T, path string) *exercise {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	e := &exercise{}
	for line := range strings.Lines(string(text)) {
		switch head, isHead := strings.CutPrefix(strings.TrimSpace(line), "-- "); {
		case isHead:
			e.edits = append(e.edits, newEdit(strings.TrimSuffix(head, " --")))
		case len(e.edits) > 0:
			e.edits[len(e.edits)-1].text += line
		default:
			e.set(t, strings.TrimSpace(line))
		}
	}
	return e
}

func newEdit(head string) edit {
	for _, side := range []string{"after", "before"} {
		if file, anchor, ok := strings.Cut(head, " "+side+": "); ok {
			return edit{file: file, side: side, anchor: anchor}
		}
	}
	if file, ok := strings.CutSuffix(head, " end"); ok {
		return edit{file: file, side: "end"}
	}
	return edit{file: head}
}

func (e *exercise) set(t *testing.T, line string) {
	t.Helper()
	key, value, _ := strings.Cut(line, ": ")
	switch key {
	case "files":
		e.files, _ = strconv.Atoi(value)
	case "update":
		e.update = append(e.update, value)
	case "check":
		e.check = append(e.check, value)
	case "unwired":
		e.unwired = value
	case "fails":
		e.fails = value
	default:
		if line != "" && !strings.HasPrefix(line, "#") {
			t.Fatalf("%q is no line of an exercise", line)
		}
	}
}

// apply makes the edit in a copy of the checkout.
func (e edit) apply(t *testing.T, dir string) {
	t.Helper()
	path := filepath.Join(dir, filepath.FromSlash(e.file))
	old, err := os.ReadFile(path)
	if e.side == "" {
		err, old = nil, nil
	}
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	done := e.anchor == ""
	for line := range strings.Lines(string(old)) {
		here := !done && strings.Contains(line, e.anchor)
		if here && e.side == "before" {
			out.WriteString(e.text)
		}
		out.WriteString(line)
		if here && e.side == "after" {
			out.WriteString(e.text)
		}
		done = done || here
	}
	if !done {
		t.Fatalf("%s has no line with %q; mend the exercise", e.file, e.anchor)
	}
	if e.anchor == "" {
		out.WriteString(e.text)
	}
	if err := os.WriteFile(path, []byte(out.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}
