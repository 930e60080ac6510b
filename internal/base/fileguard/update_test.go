package fileguard

import (
	"errors"
	"io"
	"os"
	"testing"
)

func contentOf(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// limitedFile fails to write beyond an offset, like a file under a quota.
type limitedFile struct {
	*os.File
	limit int64
}

func (f limitedFile) WriteAt(p []byte, offset int64) (int, error) {
	n, err := f.File.WriteAt(p[:max(0, min(int64(len(p)), f.limit-offset))], offset)
	if n < len(p) {
		err = errors.New("no space")
	}
	return n, err
}

func TestFailedOverwriteKeepsOldContent(t *testing.T) {
	t.Chdir(t.TempDir())
	const old = "the old text"
	for _, content := range []string{"", "SHORT", "SAME  LENGTH", "A TEXT THAT IS LONGER"} {
		for limit := range len(content) + 1 {
			if err := os.WriteFile("f", []byte(old), 0o666); err != nil {
				t.Fatal(err)
			}
			f, err := os.OpenFile("f", os.O_RDWR, 0)
			if err != nil {
				t.Fatal(err)
			}
			err = overwrite(limitedFile{f, int64(limit)}, []byte(content))
			f.Close()
			want := old
			if limit == len(content) {
				want = content
			}
			if got := contentOf(t, "f"); got != want || (err == nil) != (want == content) {
				t.Errorf("%q with a limit of %d bytes: got %q, %v", content, limit, got, err)
			}
		}
	}
}

func TestFailedWriteInPlaceKeepsOldContent(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("f", []byte("old"), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		err  error
		want string
	}{{errors.New("failed"), "old"}, {nil, "a"}} {
		err := inPlace("f", func(w io.Writer) error {
			_, _ = io.WriteString(w, "a")
			return c.err
		})
		if got := contentOf(t, "f"); got != c.want || !errors.Is(err, c.err) {
			t.Errorf("got %q and %v, want %q and %v", got, err, c.want, c.err)
		}
	}
}

func TestBackupNeverReplacesAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("M.tla", nil, 0o666); err != nil {
		t.Fatal(err)
	}
	names := []string{"M.old", "M.1.old", "M.2.old"}
	for _, want := range names {
		if got, err := Backup("M.tla", "M", []byte(want)); got != want || err != nil {
			t.Errorf("got %s, %v, want %s", got, err, want)
		}
	}
	for _, name := range names {
		if got := contentOf(t, name); got != name {
			t.Errorf("%s contains %q", name, got)
		}
	}
}
