//go:build !unix

package fileguard

import (
	"io/fs"
	"os"
)

func hasOtherLinks(fs.FileInfo) bool { return false }

func copyOwner(*os.File, fs.FileInfo) bool { return true }
