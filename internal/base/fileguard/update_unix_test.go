//go:build unix

package fileguard

import (
	"errors"
	"os"
	"syscall"
	"testing"
)

func TestUpdateKeepsOwnerModeAndLinks(t *testing.T) {
	for name, prepare := range map[string]func() error{
		"symbolic link":       func() error { return os.Symlink("f", "other") },
		"hard link":           func() error { return os.Link("f", "other") },
		"read-only directory": func() error { return errors.Join(os.Symlink("f", "other"), os.Chmod(".", 0o555)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			defer os.Chmod(".", 0o755)
			if err := errors.Join(os.WriteFile("f", []byte("the old text"), 0o600), os.Chmod("f", 0o662)); err != nil {
				t.Fatal(err)
			}
			_ = os.Chown("f", 1234, 5678) // Only root can.
			attributes := func(name string) [3]uint32 {
				info, err := os.Stat(name)
				if err != nil {
					t.Fatal(err)
				}
				s := info.Sys().(*syscall.Stat_t)
				return [3]uint32{s.Uid, s.Gid, uint32(info.Mode())}
			}
			want := attributes("f")
			if _, err := Backup("f", "f", nil); err != nil {
				t.Fatal(err)
			}
			if err := prepare(); err != nil {
				t.Fatal(err)
			}
			if err := Update("other", []byte("new")); err != nil {
				t.Fatal(err)
			}
			if contentOf(t, "f") != "new" || contentOf(t, "other") != "new" {
				t.Error("the two names do not both have the new content")
			}
			if attributes("f") != want || attributes("f.old") != want {
				t.Errorf("the file has %v and the backup has %v, want %v", attributes("f"), attributes("f.old"), want)
			}
			if entries, _ := os.ReadDir("."); len(entries) != 3 {
				t.Errorf("the directory contains %v", entries)
			}
		})
	}
}
