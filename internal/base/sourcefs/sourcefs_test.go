package sourcefs

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"mc/internal/base/builtin"
)

func TestResolve(t *testing.T) {
	absolute := t.TempDir()
	for _, c := range []struct{ beside, file, want string }{
		{"builtin:/tla/A.tla", "B.tla", "builtin:/tla/B.tla"},
		{"builtin:/A.tla", filepath.Join("lib", "B.tla"), "builtin:/lib/B.tla"},
		{"builtin:/tla/A.tla", "../../B.tla", "builtin:/../B.tla"}, // The path must not reach a user's file.
		{"builtin:/tla/A.tla", absolute, absolute},
		{"specs/a.yaml", "builtin:/tla/B.tla", "builtin:/tla/B.tla"},
		{"specs/a.yaml", "lib/B.tla", filepath.Join("specs", "lib", "B.tla")},
	} {
		if got := Resolve(Dir(c.beside), c.file); got != c.want {
			t.Errorf("%s beside %s is %s, want %s", c.file, c.beside, got, c.want)
		}
	}
}

func TestStatOfBuiltinFiles(t *testing.T) {
	builtin.Mount(fstest.MapFS{"tla/A.tla": {Data: []byte("abc")}})
	if info, err := Stat("builtin:/tla/./A.tla"); err != nil || info.Size() != 3 {
		t.Errorf("Stat returned %v, %v", info, err)
	}
	if _, err := Stat("builtin:/../sourcefs.go"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("Stat of a path outside the built-in files returned %v", err)
	}
}

func TestPortableFollowsLinks(t *testing.T) {
	target, link := t.TempDir(), filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(target, link); err != nil {
		t.Skipf("symbolic links are not available: %v", err)
	}
	outside := filepath.Join(filepath.Dir(link), "A.tla")
	for _, working := range []string{target, link} {
		t.Chdir(working)
		for file, want := range map[string]string{filepath.Join(target, "a", "A.tla"): "a/A.tla", filepath.Join(link, "a", "A.tla"): "a/A.tla",
			link: ".", outside: filepath.ToSlash(outside), "builtin:/A.tla": "builtin:/A.tla"} {
			if got := Portable(file); got != want {
				t.Errorf("in %s, Portable(%s) = %s, want %s", working, file, got, want)
			}
		}
	}
}
