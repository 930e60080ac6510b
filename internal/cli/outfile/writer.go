package outfile

import (
	"errors"
	"io"
	"slices"

	"mc/internal/base/fileguard"
)

// Dash is the name of an output that has standard output to itself.
const Dash = "-"

// IsStream reports whether an output is [Dash], a descriptor, a pipe or a device.
// No later command can read it, and it holds nothing of an earlier run.
func IsStream(name string) bool { return name == Dash || fileguard.IsStream(name) }

// IsStdout reports whether an output is standard output, under any name.
func IsStdout(name string) bool {
	d, _ := fileguard.DescriptorOf(name)
	return name == Dash || d == fileguard.Stdout
}

// TakesStdout reports whether one of the outputs is [Dash]. It is an error if another one is also standard output.
func TakesStdout(names []string) (bool, error) {
	i := slices.Index(names, Dash)
	if i >= 0 && slices.ContainsFunc(slices.Concat(names[:i], names[i+1:]), IsStdout) {
		return false, errors.New(`"-" reserves standard output for one output, but two outputs name it; write one of them to a file`)
	}
	return i >= 0, nil
}

// Writer writes each output of one file, whether its name stands for a regular file or for a stream.
type Writer struct {
	Stdout, Stderr io.Writer // receive the outputs that name them

	served []string // the named pipes that have been opened
}

// standardStream returns the stream of the command that a name stands for, or nil.
func (w *Writer) standardStream(name string) io.Writer {
	switch d, _ := fileguard.DescriptorOf(name); {
	case IsStdout(name):
		return w.Stdout
	case d == fileguard.Stderr:
		return w.Stderr
	}
	return nil
}

// Write replaces a regular file, or adds to a stream.
func (w *Writer) Write(name string, write func(io.Writer) error) error {
	if stream := w.standardStream(name); stream != nil {
		return write(stream)
	}
	if isNamedPipe(name) {
		return w.writePipe(name, write)
	}
	return fileguard.Write(name, write)
}

// WriteBytes is Write for content that is in memory.
func (w *Writer) WriteBytes(name string, content []byte) error {
	return w.Write(name, func(out io.Writer) error {
		_, err := out.Write(content)
		return err
	})
}

// Writable returns the error that Write would report before it writes. It changes nothing.
func (w *Writer) Writable(name string) error {
	if w.standardStream(name) != nil {
		return nil
	}
	if err := fileguard.Permit(name, fileguard.Change{}); err != nil {
		return err
	}
	return fileguard.Writable(name)
}
