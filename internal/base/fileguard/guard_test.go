package fileguard

import (
	"errors"
	"mc/internal/base/ownfile"
	"os"
	"testing"
)

func read(t *testing.T, name string) {
	t.Helper()
	f, err := Open(name)
	if err != nil {
		t.Fatal(err)
	}
	f.Close()
}

func TestInputsAreNeverChanged(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.WriteFile("in", []byte("input"), 0o666), os.Link("in", "hard"), os.Symlink("in", "soft")); err != nil {
		t.Skip(err)
	}
	end := Begin()
	read(t, "soft")
	for _, name := range []string{"in", "./in", "hard", "soft"} {
		_, removeErr := Remove(name, ownfile.Trace)
		for i, err := range []error{WriteBytes(name, nil), Append(name, []byte("x")), Permit(name, Change{}), removeErr} {
			if !errors.As(err, new(*ConflictError)) {
				t.Errorf("%s, operation %d: %v", name, i, err)
			}
		}
	}
	stream, err := os.OpenFile("hard", os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	if _, err := Stream(stream).Write([]byte("x")); !errors.As(err, new(*RedirectError)) {
		t.Errorf("redirected stream: %v", err)
	}
	if text, _ := os.ReadFile("in"); string(text) != "input" {
		t.Errorf("the input is now %q", text)
	}
	end()
	defer Begin()()
	if err := WriteBytes("in", nil); err != nil {
		t.Errorf("the next command cannot replace the file: %v", err)
	}
}

func TestOwnOutputsAndUpdatesAreExempt(t *testing.T) {
	t.Chdir(t.TempDir())
	defer Begin()()
	if err := errors.Join(WriteBytes("own", nil), os.WriteFile("updated", nil, 0o666)); err != nil {
		t.Fatal(err)
	}
	AllowUpdate("./updated")
	for _, name := range []string{"own", "updated", os.DevNull} {
		read(t, name)
		if err := Append(name, []byte("x")); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
