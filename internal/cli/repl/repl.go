// Package repl reads the lines of an interactive session.
package repl

import (
	"bufio"
	"errors"
	"io"
	"os"
	"unicode/utf8"

	"golang.org/x/term"

	"mc/internal/base/textenc"
)

// maxLine limits a line that does not come from a terminal, in bytes.
const maxLine = 1 << 20

// Reader reads lines. On a terminal, it shows a prompt and offers line editing and history.
type Reader struct {
	in       *os.File
	terminal *term.Terminal // nil unless input and output are a terminal
	keyboard keyboard
	scanner  *bufio.Scanner
}

// ErrDiscarded reports that the user abandoned a line with Ctrl-C.
var ErrDiscarded = errors.New("the line was discarded")

// keyboard turns Ctrl-C into the end of a line. A term.Terminal would take it for the end of the input.
type keyboard struct {
	in        *bufio.Reader
	discarded bool
}

// Read returns one byte at a time, so that Ctrl-C affects only the line that it ends.
func (k *keyboard) Read(p []byte) (int, error) {
	const ctrlC = 3
	n, err := k.in.Read(p[:min(1, len(p))])
	if n == 1 && p[0] == ctrlC {
		p[0], k.discarded = '\r', true
	}
	return n, err
}

// NewReader returns a Reader of in that writes prompts to out.
func NewReader(in *os.File, out io.Writer) *Reader {
	r := &Reader{in: in}
	if file, ok := out.(*os.File); ok && term.IsTerminal(int(in.Fd())) && term.IsTerminal(int(file.Fd())) {
		r.edit(in, out)
		return r
	}
	r.scanner = NewScanner(in)
	r.scanner.Buffer(nil, maxLine)
	return r
}

// NewScanner returns the decoded lines of in. It never waits for input beyond the current line.
func NewScanner(in io.Reader) *bufio.Scanner {
	return bufio.NewScanner(&decodedInput{in: bufio.NewReader(in)})
}

// decodedInput decodes only an input that can start with a byte order mark.
// The decoder waits for three bytes, and a first line may have fewer.
type decodedInput struct {
	in   *bufio.Reader
	text io.Reader // nil until the first byte arrives
}

func (d *decodedInput) Read(p []byte) (int, error) {
	if d.text == nil {
		first, err := d.in.Peek(1)
		if err != nil {
			return 0, err
		}
		if d.text = d.in; first[0] >= utf8.RuneSelf {
			d.text = textenc.NewReader(d.in)
		}
	}
	return d.text.Read(p)
}

// edit turns on line editing.
func (r *Reader) edit(in io.Reader, out io.Writer) {
	r.keyboard.in = bufio.NewReader(in)
	r.terminal = term.NewTerminal(struct {
		io.Reader
		io.Writer
	}{&r.keyboard, out}, "")
}

// Interactive reports whether a person types the lines.
func (r *Reader) Interactive() bool { return r.terminal != nil }

// Line returns the next line, ErrDiscarded or io.EOF. The terminal is in raw mode only during the call,
// so Ctrl-C raises its signal at other times.
func (r *Reader) Line(prompt string) (string, error) {
	if r.terminal == nil {
		switch {
		case r.scanner.Scan():
			return r.scanner.Text(), nil
		case errors.Is(r.scanner.Err(), bufio.ErrTooLong):
			return "", errors.New("a line is longer than 1 MiB; put the expression in a module")
		case r.scanner.Err() != nil:
			return "", r.scanner.Err()
		}
		return "", io.EOF
	}
	fd := int(r.in.Fd())
	saved, err := term.MakeRaw(fd)
	if err != nil {
		return "", err
	}
	defer func() { _ = term.Restore(fd, saved) }() // Nothing can be done about a failure.
	if width, height, err := term.GetSize(fd); err == nil && width > 0 {
		_ = r.terminal.SetSize(width, height) // ReadLine reports a failure to write.
	}
	return r.editedLine(prompt)
}

func (r *Reader) editedLine(prompt string) (string, error) {
	r.terminal.SetPrompt(prompt)
	r.keyboard.discarded = false
	line, err := r.terminal.ReadLine()
	if err == nil && r.keyboard.discarded {
		return "", ErrDiscarded
	}
	return line, err
}
