package effect

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"mc/internal/base/fileguard"
	"mc/internal/tla/value"
)

// writeCalls returns the arguments with which each operator writes a file.
func writeCalls(r rig, path string) map[string][][]any {
	return map[string][][]any{
		"Json!JsonSerialize":   {{path, []any{1}}},
		"Json!ndJsonSerialize": {{path, []any{1}}},
		"CSV!CSVWrite":         {{"new", []any{}, path}},
		"CSV!CSVWriteRecord":   {{r.h.Intern(Record(r.h, "a", 1)), ",", true, path}},
		"IOUtils!IOSerialize":  {{1, path, false}},
		"IOUtils!Serialize": {{"new", path, r.options("TXT")}, {"new", path, r.options("TXT", "CREATE", "APPEND")},
			{"new", path, r.options("TXT", "CREATE")}, {[]any{1}, path, r.options("NDJSON")}},
	}
}

func TestWritingCodeNeedsAllowExec(t *testing.T) {
	for _, allowed := range []bool{false, true} {
		r := newRig(t, Options{AllowWrite: true, AllowExec: allowed})
		dotfile := filepath.Join(os.Getenv("HOME"), ".profile")
		r.put("L/bin/"+fileguard.LauncherMarker, "")
		paths := []string{"plain.txt", "L/bin/java", ".git/hooks/pre-commit", dotfile}
		if r.put("tool", ""); runtime.GOOS != "windows" && os.Chmod("tool", 0o755) == nil {
			paths = append(paths, "tool")
		}
		for name, op := range operators {
			if op.Effects&Write != 0 && writeCalls(r, "")[name] == nil {
				t.Errorf("add %s to writeCalls", name)
			}
			for _, path := range paths {
				for _, args := range writeCalls(r, path)[name] {
					r.put(path, "old")
					_, err := r.apply(name, args...)
					refuse := !allowed && path != "plain.txt"
					if refuse != (classOf(err) == value.Forbidden) || refuse != (content(path) == "old") {
						t.Errorf("%s on %s with AllowExec %v: got the error %v and the content %q", name, path, allowed, err, content(path))
					}
				}
			}
		}
	}
}

func TestRefusedWriteCreatesNoDirectory(t *testing.T) {
	r := newRig(t, Options{AllowWrite: true})
	dir := filepath.Join(os.Getenv("HOME"), ".config")
	_, err := r.apply("Json!JsonSerialize", filepath.Join(dir, "tool", "settings.json"), []any{1})
	if _, missing := os.Stat(dir); err == nil || missing == nil {
		t.Errorf("got the errors %v and %v", err, missing)
	}
}

// The expected results are those of TLC.
func TestOpenOptions(t *testing.T) {
	for _, c := range []struct{ options, before, after, result string }{
		{"", "0123", "AB", "exitValue |-> 0"},
		{"WRITE CREATE", "0123", "AB23", "exitValue |-> 0"},
		{"WRITE CREATE", "absent", "AB", "exitValue |-> 0"},
		{"WRITE", "0", "AB", "exitValue |-> 0"},
		{"WRITE", "absent", "absent", "exitValue |-> 1"},
		{"TRUNCATE_EXISTING SYNC", "0123", "AB", "exitValue |-> 0"},
		{"APPEND", "0123", "0123AB", "exitValue |-> 0"},
		{"CREATE_NEW", "0123", "0123", "exitValue |-> 1"},
		{"APPEND TRUNCATE_EXISTING", "0123", "0123", "exitValue |-> 1"},
		{"WRITE TYPO CREATE", "absent", "absent", "exitValue |-> 1"},
		{"READ", "0123", "0123", "exitValue |-> 1"},
		{"DELETE_ON_CLOSE", "0123", "0123", "not supported"}, // TLC deletes the file.
	} {
		r := newRig(t, Options{AllowWrite: true})
		if c.before != "absent" {
			r.put("file", c.before)
		}
		var names []any
		for name := range strings.FieldsSeq(c.options) {
			names = append(names, name)
		}
		if got := r.text("IOUtils!Serialize", "AB", "file", r.options("TXT", names...)); !strings.Contains(got, c.result) || content("file") != c.after {
			t.Errorf("%v: got %s and the content %q", c, got, content("file"))
		}
	}
}

func TestTextErrorsAreResults(t *testing.T) {
	r := newRig(t, Options{AllowWrite: true})
	r.put("accent", "é")
	ascii := r.h.Intern(Record(r.h, "format", "TXT", "charset", "US-ASCII", "openOptions", value.EmptyTuple))
	for _, got := range []string{
		r.text("IOUtils!Serialize", 7, "file", r.options("TXT")), r.text("IOUtils!Serialize", "é", "file", ascii),
		r.text("IOUtils!Deserialize", 7, ascii), r.text("IOUtils!Deserialize", "accent", ascii),
	} {
		if !strings.Contains(got, "exitValue |-> 1") || content("file") != "absent" {
			t.Errorf("got %s", got)
		}
	}
}

func TestRefusalToReplaceInputIsNotAnEvaluationError(t *testing.T) {
	r := newRig(t, Options{AllowWrite: true, Sources: []string{"M.tla"}})
	r.put("M.tla", "old")
	for name, calls := range writeCalls(r, "M.tla") {
		for _, args := range calls {
			if _, err := r.apply(name, args...); classOf(err) != value.Unsupported || content("M.tla") != "old" {
				t.Errorf("%s: got the error %v and the content %q", name, err, content("M.tla"))
			}
		}
	}
}

func TestRefusalOfUnicodeIsNotAnEvaluationError(t *testing.T) {
	r := newRig(t, Options{AllowWrite: true})
	if _, err := r.apply("IOUtils!IOSerialize", "é", "out", false); classOf(err) != value.Unsupported {
		t.Errorf("got the error %v", err)
	}
}

func TestModuleChangesOnlyItsOwnSourceFiles(t *testing.T) {
	for _, inCommand := range []bool{false, true} {
		r := newRig(t, Options{AllowWrite: true})
		if inCommand {
			t.Cleanup(fileguard.Begin())
		}
		r.put("users.yaml", "new")
		if _, err := r.apply("IOUtils!Serialize", "new", "users.yaml", r.options("TXT")); err != nil {
			t.Errorf("unchanged text: %v", err)
		}
		for name, calls := range writeCalls(r, "own.tla") {
			for i, args := range calls {
				if _, err := r.apply(name, args...); err != nil {
					t.Errorf("%s on the module's file: %v", name, err)
				}
				if _, _ = r.apply(name, writeCalls(r, "users.yaml")[name][i]...); content("users.yaml") != "new" {
					t.Errorf("%s has changed the user's file to %q", name, content("users.yaml"))
				}
			}
		}
	}
}
