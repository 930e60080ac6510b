package fileguard

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Update changes the content of a file that the user maintains. Unlike [Write], it keeps the
// file's owner and hard links. It is atomic wherever a renamed file can meet these conditions.
func Update(file string, content []byte) error {
	if err := Permit(file, Change{edits: true}); err != nil {
		return err
	}
	path, err := followed(file)
	if err != nil {
		return err
	}
	info, err := os.Stat(path)
	if err != nil || IsStream(file) || info.IsDir() {
		return WriteBytes(file, content)
	}
	if !hasOtherLinks(info) {
		f, err := beside(path)
		switch {
		case errors.Is(err, errInPlace):
		case err != nil:
			return err
		case !copyAttributes(f, info):
			f.Close()
			os.Remove(f.Name())
		default:
			if err = fill(f, content); err != nil {
				return unwrapped(file, err)
			}
			if os.Rename(f.Name(), path) == nil {
				return nil
			}
			os.Remove(f.Name()) // The file may be a mount point.
		}
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	return errors.Join(overwrite(f, content), f.Close())
}

// Backup writes content to a new file with the owner and the mode of the original. It returns
// the name of that file, which is the first of BASE.old, BASE.1.old and so on that is free.
func Backup(original, base string, content []byte) (string, error) {
	info, err := os.Stat(original)
	if err != nil {
		return "", err
	}
	for n, name := 1, base+".old"; ; n, name = n+1, fmt.Sprintf("%s.%d.old", base, n) {
		f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, info.Mode().Perm())
		if errors.Is(err, fs.ErrExist) {
			continue
		} else if err != nil {
			return "", err
		}
		copyAttributes(f, info) // A backup with another owner is still a backup.
		return name, fill(f, content)
	}
}

// copyAttributes gives f the owner and the mode in info, and reports whether the owner could be set.
func copyAttributes(f *os.File, info fs.FileInfo) bool {
	owned := copyOwner(f, info)
	_ = f.Chmod(info.Mode()) // Some file systems have no modes.
	return owned
}

// fill writes and closes a new file, and removes it on failure.
func fill(f *os.File, content []byte) error {
	_, err := f.Write(content)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		os.Remove(f.Name())
	}
	return err
}

type rewritable interface {
	io.Reader
	io.WriterAt
	Truncate(size int64) error
	Sync() error
}

// overwrite changes a file in place, and restores the old content on failure. It
// first extends the file, so that a full disk or a quota stops it before any change.
func overwrite(f rewritable, content []byte) error {
	old, err := io.ReadAll(f)
	if err != nil {
		return err
	}
	shared := min(len(old), len(content))
	if _, err = f.WriteAt(content[shared:], int64(shared)); err == nil {
		if _, err = f.WriteAt(content[:shared], 0); err == nil {
			err = f.Truncate(int64(len(content)))
		}
		if err == nil {
			return f.Sync()
		}
		_, _ = f.WriteAt(old[:shared], 0) // This write gets as far as the one that it undoes.
	}
	_ = f.Truncate(int64(len(old)))
	return err
}
