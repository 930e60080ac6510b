package fileguard

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"mc/internal/base/ownfile"
)

// Write replaces a file that the user named. It writes a temporary file in the same
// directory and renames it, so the result is either the old or the new file. It follows
// symbolic links. It adds to a stream, and writes in place to a file in a read-only directory.
func Write(file string, write func(io.Writer) error) error {
	switch err := Permit(file, Change{}); {
	case errors.As(err, new(*SourceError)): // The text may stay the same.
		var content bytes.Buffer
		if err := write(&content); err != nil {
			return err
		}
		return WriteBytes(file, content.Bytes())
	case err != nil:
		return err
	}
	return replaceAndNote(file, write)
}

// WriteBytes is Write for content that is in memory.
func WriteBytes(file string, content []byte) error { return new(Author).WriteBytes(file, content) }

func writerOf(content []byte) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
}

func replaceAndNote(file string, write func(io.Writer) error) error {
	err := replace(file, write)
	if err == nil {
		noteWritten(file)
	}
	return err
}

func replace(file string, write func(io.Writer) error) error {
	if IsStream(file) {
		return writeStream(file, write)
	}
	path, err := followed(file)
	if err != nil {
		return err
	}
	f, err := beside(path)
	if errors.Is(err, errInPlace) {
		return inPlace(path, write)
	}
	if err != nil {
		return err
	}
	err = errors.Join(write(f), f.Sync())
	err = errors.Join(err, f.Close())
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		os.Remove(f.Name())
		return unwrapped(file, err)
	}
	return nil
}

// unwrapped replaces the name of the temporary file in err by the name that the user gave.
func unwrapped(file string, err error) error {
	var path *fs.PathError
	if errors.As(err, &path) {
		return &fs.PathError{Op: path.Op, Path: file, Err: path.Err}
	}
	return err
}

// inPlace writes a file that cannot be replaced. A regular file keeps its old content on failure.
func inPlace(path string, write func(io.Writer) error) error {
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		if f, err := os.OpenFile(path, os.O_RDWR, 0); err == nil {
			var content bytes.Buffer
			if err = write(&content); err == nil {
				err = overwrite(f, content.Bytes())
			}
			return errors.Join(err, f.Close())
		}
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	if err := write(f); err != nil {
		f.Close()
		return err
	}
	return f.Close()
}

// errInPlace reports that a file cannot be replaced by renaming another.
var errInPlace = errors.New("to be written in place")

// beside creates the temporary file for path, with the permissions of path.
func beside(path string) (*os.File, error) {
	mode := fs.FileMode(0o666)
	info, err := os.Stat(path)
	switch {
	case err == nil && info.IsDir():
		return nil, &fs.PathError{Op: "open", Path: path, Err: errors.New("is a directory")}
	case IsStream(path):
		return nil, errInPlace
	case err == nil:
		if err := opens(path); err != nil {
			return nil, err
		}
		mode = info.Mode().Perm()
	}
	there := err == nil
	dir, base := filepath.Split(path)
	name := fmt.Sprintf("%s.%s.%d.tmp", dir, base, os.Getpid())
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, mode)
	switch {
	case err != nil && there && errors.Is(err, fs.ErrPermission):
		return nil, errInPlace
	case err != nil:
		return nil, unwrapped(path, err)
	case there:
		_ = f.Chmod(mode) // as it was, where the system has such a thing
	}
	return f, nil
}

var temporaryName = regexp.MustCompile(`^\.(.+)\.\d+\.tmp$`)

// destination returns the name that a temporary file of this package was to receive.
// It returns any other name unchanged.
func destination(name string) (final string, isTemporary bool) {
	if match := temporaryName.FindStringSubmatch(name); match != nil {
		return match[1], true
	}
	return name, false
}

// opens reports why a file cannot be written.
func opens(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return f.Close()
}

// followed returns the target of a chain of symbolic links. The target need not exist.
// The chain ends at the name of a descriptor.
func followed(file string) (string, error) {
	for range 40 {
		to, err := os.Readlink(file)
		if _, isDescriptor := descriptorAt(file); err != nil || isDescriptor {
			return file, nil // no link, or nothing: opening it tells
		}
		if !filepath.IsAbs(to) {
			dir, _ := filepath.Split(file)
			to = dir + to // filepath.Join would resolve ".." without regard to links.
		}
		file = to
	}
	return "", &fs.PathError{Op: "open", Path: file, Err: errors.New("too many symbolic links")}
}

// Writable returns the error that the system would report on opening the file for [Write]. It changes nothing.
func Writable(file string) error {
	if d, _ := DescriptorOf(file); d.IsOwn {
		return writeStream(file, func(io.Writer) error { return nil })
	}
	path, err := followed(file)
	if err == nil {
		var f *os.File
		if f, err = beside(path); err == nil {
			f.Close()
			os.Remove(f.Name())
		}
	}
	if err == nil || errors.Is(err, errInPlace) {
		return nil
	}
	return err
}

// Remove removes a regular file if it is of the given kind, and fails for an input. It follows a
// symbolic link and leaves the link itself.
func Remove(file string, kind *ownfile.Kind) (removed bool, err error) {
	if IsStream(file) {
		return false, nil
	}
	if err := Permit(file, Change{Kind: kind, removes: true}); errors.As(err, new(*ForeignError)) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	file, err = filepath.EvalSymlinks(file)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return false, err
	}
	return true, os.Remove(file)
}

// Append adds text to a file that the user named. It creates the file if necessary.
func Append(file string, text []byte) error { return new(Author).Append(file, text) }
