// Package pager pauses text for a terminal after each screenful.
package pager

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"strings"

	xterm "golang.org/x/term"

	"mc/internal/base/term"
)

// more is the prompt at the bottom of a full screen.
const more = "Press Enter to continue, or type q to quit: "

// Pager is a writer that waits for the reader before a line would scroll unread text off
// the screen. It holds back text until its line is complete.
type Pager struct {
	Out io.Writer
	In  *bufio.Reader

	// Size returns the current size of the terminal. If it is unknown, the pager waits only in Wait.
	Size func() (columns, rows int)

	used    int    // rows written since the last pause
	pending []byte // an incomplete line
}

// Write writes the complete lines of text. It returns io.EOF if the reader quits.
func (p *Pager) Write(text []byte) (int, error) {
	p.pending = append(p.pending, text...)
	for {
		line, rest, complete := bytes.Cut(p.pending, []byte("\n"))
		if !complete {
			return len(text), nil
		}
		p.pending = rest
		if err := p.line(string(line)); err != nil {
			return 0, err
		}
	}
}

func (p *Pager) line(text string) error {
	columns, rows := p.Size()
	if columns > 0 && rows > 0 {
		// The last two rows are kept for a prompt, which wraps in a narrow terminal.
		needed := height(text, columns)
		if p.used > 0 && p.used+needed > rows-2 {
			if err := p.Wait(more); err != nil {
				return err
			}
		}
		p.used += needed
	}
	_, err := io.WriteString(p.Out, text+"\n")
	return err
}

// height returns the number of rows that a line takes when the terminal wraps it.
func height(line string, columns int) int { return max(1, (term.Width(line)+columns-1)/columns) }

// Wait prints a prompt, waits for a line of input and starts a new screenful.
// It returns io.EOF if the reader quits.
func (p *Pager) Wait(prompt string) error {
	if _, err := io.WriteString(p.Out, prompt); err != nil {
		return err
	}
	p.used = 0
	answer, err := p.In.ReadString('\n')
	if strings.EqualFold(strings.TrimSpace(answer), "q") {
		return io.EOF
	}
	return err
}

// Size returns the size of the terminal that w is, or zeros if w is not a terminal.
func Size(w io.Writer) (columns, rows int) {
	if f, ok := w.(*os.File); ok {
		if columns, rows, err := xterm.GetSize(int(f.Fd())); err == nil {
			return columns, rows
		}
	}
	return 0, 0
}
