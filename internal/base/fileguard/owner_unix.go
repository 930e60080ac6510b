//go:build unix

package fileguard

import (
	"io/fs"
	"os"
	"syscall"
)

func hasOtherLinks(info fs.FileInfo) bool {
	s, ok := info.Sys().(*syscall.Stat_t)
	return ok && s.Nlink > 1
}

// copyOwner gives f the user and the group in info, and reports whether it could.
func copyOwner(f *os.File, info fs.FileInfo) bool {
	s, ok := info.Sys().(*syscall.Stat_t)
	return !ok || f.Chown(int(s.Uid), int(s.Gid)) == nil
}
