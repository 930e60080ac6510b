package runs

import (
	"errors"
	"io/fs"
	"os"
)

// ErrNotRegular reports a link, pipe, device or directory in place of a run file.
var ErrNotRegular = errors.New("not a regular file; replace it with the run's file or remove it")

// openRegular opens only regular files. A pipe would block, and a write through
// a symbolic link would destroy a file outside the run.
func openRegular(path string, flag int) (*os.File, error) {
	refusal := &fs.PathError{Op: "open", Path: path, Err: ErrNotRegular}
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() {
		return nil, refusal
	}
	f, err := os.OpenFile(path, flag|regularFlags, 0o666)
	if err != nil {
		return nil, err
	}
	info, err := f.Stat()
	if err == nil && !info.Mode().IsRegular() {
		err = refusal
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}
