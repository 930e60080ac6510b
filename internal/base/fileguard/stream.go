package fileguard

import (
	"fmt"
	"io"
	"os"
	"sync"
)

// RedirectError reports that standard output or standard error leads to an input.
type RedirectError struct{ Input string }

func (e *RedirectError) Error() string {
	return fmt.Sprintf("output is redirected to %s, which this command reads; choose another output path", e.Input)
}

// CheckStream returns a *RedirectError if stream writes to an input. An empty file
// does not count, because the shell may just have created it.
func CheckStream(stream io.Writer) error {
	if f, isFile := stream.(*os.File); isFile {
		if info, err := f.Stat(); err == nil && info.Size() > 0 {
			if input, ok := inputOf(info); ok {
				return &RedirectError{input}
			}
		}
	}
	return nil
}

// Stream returns a writer that calls CheckStream before its first write to stream.
// If that check fails, every write fails.
func Stream(stream io.Writer) io.Writer {
	return &checkedStream{stream, sync.OnceValue(func() error { return CheckStream(stream) })}
}

type checkedStream struct {
	stream io.Writer
	check  func() error
}

func (s *checkedStream) Write(p []byte) (int, error) {
	if err := s.check(); err != nil {
		return 0, err
	}
	return s.stream.Write(p)
}
