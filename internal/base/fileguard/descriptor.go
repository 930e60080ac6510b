package fileguard

// This file writes to streams, and recognizes the names of open file descriptors, such as /dev/stdout.

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
)

// Descriptor is an open file of a process.
type Descriptor struct {
	Number int
	IsOwn  bool // the process is this one
}

// The descriptors of standard output and standard error.
var (
	Stdout = Descriptor{1, true}
	Stderr = Descriptor{2, true}
)

var (
	standardNames  = map[string]Descriptor{"/dev/stdin": {0, true}, "/dev/stdout": Stdout, "/dev/stderr": Stderr}
	descriptorName = regexp.MustCompile(`^/(?:dev|proc/(\d+)(?:/task/\d+)?)/fd/(\d{1,9})$`)
)

// DescriptorOf returns the descriptor that a name stands for, directly or through symbolic links.
func DescriptorOf(file string) (d Descriptor, ok bool) {
	path, _ := followed(file) // Opening the file reports the error.
	return descriptorAt(path)
}

// descriptorAt is DescriptorOf for a path whose last element is not followed. On Linux, that element
// is a link to the file behind the descriptor, which may be a log that others are still writing.
func descriptorAt(path string) (d Descriptor, ok bool) {
	if d, ok := standardNames[path]; ok {
		return d, true
	}
	dir, base := filepath.Split(path)
	if _, err := strconv.Atoi(base); err != nil {
		return d, false
	}
	dir, _ = filepath.EvalSymlinks(dir) // After an error, the name cannot match.
	match := descriptorName.FindStringSubmatch(filepath.Join(dir, base))
	if match == nil {
		return d, false
	}
	self, _ := os.Readlink("/proc/self") // In a container, os.Getpid may differ from the number in /proc.
	d.Number, _ = strconv.Atoi(match[2]) // The pattern allows only small numbers.
	d.IsOwn = match[1] == "" || match[1] == self
	return d, true
}

// IsStream reports whether a name stands for a descriptor, a pipe or a device.
// mc adds to such an output, and never replaces, removes or reads it.
func IsStream(file string) bool {
	if _, ok := DescriptorOf(file); ok {
		return true
	}
	info, err := os.Stat(file)
	return err == nil && !info.Mode().IsRegular() && !info.IsDir()
}

// OpenStream opens a stream for writing. The result for a descriptor of this process shares the
// position of that descriptor, so that neither overwrites the other's text in a file.
func OpenStream(file string) (*os.File, error) {
	d, ok := DescriptorOf(file)
	if !ok || !d.IsOwn {
		return os.OpenFile(file, os.O_WRONLY|os.O_APPEND, 0)
	}
	f, err := duplicate(d.Number, file)
	if err != nil {
		return nil, &fs.PathError{Op: "open", Path: file, Err: err}
	}
	return f, nil
}

var errNotInherited = errors.New("the command was started without this descriptor, or cannot write to it")

func writeStream(file string, write func(io.Writer) error) error {
	f, err := OpenStream(file)
	if err != nil {
		return err
	}
	return errors.Join(write(f), f.Close())
}

// EndPipe gives the reader of a named pipe the end of the file. It does nothing if no reader is waiting.
func EndPipe(file string) {
	if f, err := os.OpenFile(file, os.O_WRONLY|withoutWaiting, 0); err == nil {
		f.Close()
	}
}
