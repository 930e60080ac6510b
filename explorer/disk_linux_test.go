package explorer_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/gofrs/flock"

	"mc/explorer"
	"mc/explorer/internal/runs"
)

func TestShardsWithoutLocks(t *testing.T) {
	t.Cleanup(func() { runs.TryLock = (*flock.Flock).TryLock })
	for _, errno := range []error{syscall.ENOSYS, syscall.ENOLCK, syscall.EOPNOTSUPP} {
		runs.TryLock = func(*flock.Flock) (bool, error) { return false, errno }
		var warning string
		dir := t.TempDir()
		s := shardsOf(t, chain(2), dir, explorer.Options{Warn: func(text string) { warning = text }})
		if err := s.Init(); err != nil {
			t.Fatal(err)
		}
		stand, err := s.Next(context.Background(), explorer.ShardOptions{States: 10})
		if err != nil || !stand.Ended || !strings.Contains(warning, "locks") {
			t.Errorf("%v: got %+v, %v, warning %q", errno, stand, err, warning)
		}
		if _, err := explorer.Discard(dir); err != nil {
			t.Error(err)
		}
	}
}

func TestOnlyRegularFilesAreOpened(t *testing.T) {
	outside := filepath.Join(t.TempDir(), "notes")
	if err := os.WriteFile(outside, []byte("notes"), 0o600); err != nil {
		t.Fatal(err)
	}
	for kind, create := range map[string]func(string) error{
		"pipe":      func(path string) error { return syscall.Mkfifo(path, 0o600) },
		"link":      func(path string) error { return os.Symlink(outside, path) },
		"directory": func(path string) error { return os.Mkdir(path, 0o700) },
	} {
		for _, name := range []string{"run.json", "run.json.tmp", "lock", "000000-states.run"} {
			dir := t.TempDir()
			decided(t, chain(9), explorer.Options{Dir: dir, MaxDepth: 2})
			path := filepath.Join(dir, name)
			if err := errors.Join(os.RemoveAll(path), create(path)); err != nil {
				t.Fatal(err)
			}
			_, err := explorer.Check(context.Background(), chain(9), explorer.Options{Dir: dir, Resume: true, MaxDepth: 4})
			var stray *explorer.MissingManifestError
			if !errors.Is(err, runs.ErrNotRegular) && !errors.As(err, &stray) {
				t.Errorf("%s as %s: %v", kind, name, err)
			}
		}
	}
	if text, err := os.ReadFile(outside); string(text) != "notes" {
		t.Errorf("the link's target holds %q, %v", text, err)
	}
}

func TestVanishedDirectoryHasNoIntactCheckpoint(t *testing.T) {
	err := &explorer.DiskError{Doing: "saving the run", Err: &os.PathError{Op: "open", Path: "run", Err: syscall.ENOENT}, Saved: true}
	if text := err.Error(); strings.Contains(text, "intact") || !strings.Contains(text, "is missing") {
		t.Error(text)
	}
}
