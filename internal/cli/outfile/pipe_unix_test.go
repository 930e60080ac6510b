//go:build unix

package outfile

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func TestSkipEndsNamedPipe(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Skip(err)
	}
	new(Writer).Skip(pipe) // Without a reader, it must not wait.

	read := make(chan error, 1)
	go func() {
		_, err := os.ReadFile(pipe)
		read <- err
	}()
	for range 60_000 { // The test cannot see when the reader starts to wait.
		new(Writer).Skip(pipe)
		select {
		case err := <-read:
			if err != nil {
				t.Fatal(err)
			}
			return
		case <-time.After(time.Millisecond):
		}
	}
	t.Fatal("the reader still waits")
}
