package outfile

// This file writes to named pipes. mc opens a pipe only when it has the content,
// so that one reader can read several outputs in turn.

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"mc/internal/base/fileguard"
	"mc/internal/cli/exit"
	"mc/internal/report/judge"
)

// isNamedPipe reports whether opening an output waits for a reader.
func isNamedPipe(name string) bool {
	_, isOpen := fileguard.DescriptorOf(name)
	info, err := os.Stat(name)
	return name != Dash && !isOpen && err == nil && info.Mode().Type() == fs.ModeNamedPipe
}

func (w *Writer) writePipe(name string, write func(io.Writer) error) error {
	w.served = append(w.served, name)
	f, err := awaitReader(name)
	if err != nil {
		return err
	}
	return errors.Join(write(f), f.Close())
}

// awaitReader opens a named pipe. It watches for signals, because the handler of a search would swallow them.
func awaitReader(name string) (*os.File, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	type result struct {
		file *os.File
		err  error
	}
	opened := make(chan result, 1)
	go func() {
		f, err := fileguard.OpenStream(name)
		opened <- result{f, err}
	}()
	select {
	case r := <-opened:
		return r.file, r.err
	case <-ctx.Done():
		return nil, exit.WithCode(fmt.Errorf("interrupted while the pipe %s had no reader", name), judge.Interrupted)
	}
}

// Skip ends the outputs that have received nothing. The reader of a named pipe would otherwise wait forever.
func (w *Writer) Skip(names ...string) {
	for _, name := range names {
		if !slices.Contains(w.served, name) && isNamedPipe(name) {
			w.served = append(w.served, name)
			fileguard.EndPipe(name)
		}
	}
}
