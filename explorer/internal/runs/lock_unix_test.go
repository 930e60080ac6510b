//go:build linux || darwin || freebsd

package runs

import (
	"errors"
	"syscall"
	"testing"
)

// The duplicate stands for the descriptor that a child process has between fork and exec.
func TestUnlockWithInheritedDescriptor(t *testing.T) {
	var descriptor int
	t.Cleanup(func() { Flock = syscall.Flock })
	Flock = func(fd, how int) error {
		descriptor = fd
		return syscall.Flock(fd, how)
	}
	dir := t.TempDir()
	unlockFirst, err := Lock(dir)
	if err != nil {
		t.Fatal(err)
	}
	duplicate, err := syscall.Dup(descriptor)
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Close(duplicate)

	unlockFirst()
	unlockSecond, err := Lock(dir)
	if err != nil {
		t.Fatalf("Lock after unlock: %v", err)
	}
	defer unlockSecond()

	unlockFirst() // A repeated call must not release the second lock.
	if _, err := Lock(dir); !errors.Is(err, ErrBusy) {
		t.Errorf("Lock of a locked directory: got %v, want ErrBusy", err)
	}
}
