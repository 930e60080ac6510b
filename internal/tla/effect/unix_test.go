//go:build unix

package effect

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"mc/internal/tla/value"
)

func TestExitValueOfSignal(t *testing.T) {
	r := newRig(t, Options{AllowExec: true})
	if got := r.text("IOUtils!IOExec", []any{"sh", "-c", "kill -9 $$"}); !strings.Contains(got, "exitValue |-> 137") {
		t.Errorf("got %s", got)
	}
}

func TestOutputOfCommandIsLimited(t *testing.T) {
	r := newRig(t, Options{AllowExec: true})
	r.put("data", strings.Repeat("x", memoryLimit))
	r.h.Table().SetLimit(memoryLimit)
	if _, err := r.apply("IOUtils!IOExec", []any{"cat", "data"}); classOf(err) != value.Memory || !strings.Contains(err.Error(), "output of cat") {
		t.Errorf("got the error %v", err)
	}
}

// openPipe creates a named pipe with some data, and keeps it open until the test ends.
func openPipe(t *testing.T, data string) {
	if err := syscall.Mkfifo("pipe", 0o600); err != nil {
		t.Skip(err)
	}
	f, err := os.OpenFile("pipe", os.O_RDWR, 0)
	if err == nil {
		t.Cleanup(func() { f.Close() })
		_, err = f.WriteString(data)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestSilentPipeCanBeCancelled(t *testing.T) {
	r := newRig(t, Options{})
	openPipe(t, "")
	checks := 0
	r.h.Poll = func(int64) {
		if checks++; checks == 4 {
			panic("cancelled")
		}
	}
	defer func() {
		if cause := recover(); cause != "cancelled" {
			t.Errorf("the read ended with %v", cause)
		}
		if _, err := r.apply(ReadLog, "pipe"); classOf(err) != value.Limit {
			t.Errorf("a second read gave the error %v", err)
		}
	}()
	_, _ = r.apply(ReadLog, "pipe") // It must panic.
}

// The compiler repeats a constant that fails. The rest of a pipe must not pass for the whole log.
func TestPipeIsReadOnce(t *testing.T) {
	r := newRig(t, Options{})
	openPipe(t, "oops\n")
	for range 2 {
		if got := r.text(ReadLog, "pipe"); !strings.Contains(got, "pipe:1:1: invalid JSON") {
			t.Errorf("got %s", got)
		}
	}
}
