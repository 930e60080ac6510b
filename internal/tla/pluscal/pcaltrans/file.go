package pcaltrans

import (
	"bytes"
	"fmt"
	"io"

	"mc/internal/base/fileguard"
)

const maxFileSize = 16 << 20

// ReadForUpdate returns the bytes of a text file that the caller may then replace.
// It does not decode them, so that a translation changes nothing else in the file.
func ReadForUpdate(path string) (string, error) {
	f, err := fileguard.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxFileSize+1))
	switch {
	case err != nil:
		return "", err
	case len(data) > maxFileSize:
		return "", fmt.Errorf("%s is larger than %d MiB; check that it is the right file", path, maxFileSize>>20)
	case bytes.IndexByte(data, 0) >= 0:
		return "", fmt.Errorf("%s is a binary or UTF-16 file; save it as UTF-8", path)
	case bytes.IndexByte(data, '\r') >= 0 && bytes.IndexByte(data, '\n') < 0:
		return "", fmt.Errorf("the lines of %s end in CR alone; save it with LF or CRLF line ends", path)
	}
	fileguard.AllowUpdate(path)
	return string(data), nil
}
