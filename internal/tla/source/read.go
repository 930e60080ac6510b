package source

import (
	"errors"
	"fmt"
	"io"
	"os"

	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
)

// MaxFileSize is the size in bytes of the largest file that ReadFile accepts.
const MaxFileSize = 16 << 20

// ReadFile reads and decodes a file. The error is a *Diagnostic of class Limit
// if the file is too large. It is fs.ErrNotExist only if the name is absent, not if it is a broken link,
// because callers use a default for an absent file.
func ReadFile(path string) (*File, error) {
	f, err := open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, MaxFileSize+1))
	if err != nil {
		return nil, err
	}
	if len(data) > MaxFileSize {
		return nil, &Diagnostic{
			Class:   Limit,
			Span:    Span{File: NewFile(path, nil)},
			Message: fmt.Sprintf("the file is larger than %d MiB", MaxFileSize>>20),
			Remedy:  "check that this is the right file, or split it into several modules",
		}
	}
	return NewFile(path, data), nil
}

func open(path string) (io.ReadCloser, error) {
	if builtin.Is(path) && !builtin.IsMounted() {
		return nil, errors.New(`the program has no built-in files; import _ "mc/specs"`)
	}
	if builtin.Is(path) {
		return builtin.Open(path)
	}
	f, err := fileguard.Open(path)
	if os.IsNotExist(err) {
		if target, linkErr := os.Readlink(path); linkErr == nil {
			return nil, fmt.Errorf("it is a broken symbolic link to %s; repair or remove the link", target)
		}
	}
	return f, err
}
