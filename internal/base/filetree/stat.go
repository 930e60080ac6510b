package filetree

import (
	"os"

	"mc/internal/base/builtin"
)

// Existing returns path if it names a file or directory on disk, and otherwise "".
func Existing(path string) string {
	if builtin.Is(path) {
		return ""
	}
	if _, err := os.Stat(path); err != nil {
		return ""
	}
	return path
}

// IsDir reports whether path names a directory on disk.
func IsDir(path string) bool {
	if builtin.Is(path) {
		return false
	}
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
