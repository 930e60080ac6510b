package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"mc/internal/base/term"
	"mc/internal/test/testtier"
)

// openTerminal is a terminal of so many columns, and what is shown on it.
func openTerminal(t *testing.T, columns, rows uint16) (shown, terminal *os.File) {
	t.Helper()
	shown, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("there are no terminals here: %v", err)
	}
	t.Cleanup(func() { shown.Close() })
	ask := func(what uintptr, about unsafe.Pointer) {
		if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, shown.Fd(), what, uintptr(about)); errno != 0 {
			t.Skipf("there are no terminals here: %v", errno)
		}
	}
	var unlocked, number int32
	size := [4]uint16{rows, columns}
	ask(syscall.TIOCSPTLCK, unsafe.Pointer(&unlocked))
	ask(syscall.TIOCGPTN, unsafe.Pointer(&number))
	ask(syscall.TIOCSWINSZ, unsafe.Pointer(&size))
	terminal, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("there are no terminals here: %v", err)
	}
	return shown, terminal
}

// TestTextIsAsWideAsTheTerminal: sentences are wrapped where the terminal ends, and
// at 96 columns where there is none.
func TestTextIsAsWideAsTheTerminal(t *testing.T) {
	testtier.Long(t)
	for _, columns := range []int{50, 70, 120} {
		shown, terminal := openTerminal(t, uint16(columns), 24)
		go func() {
			mc([]string{"explain", "hw-within-maximal-isr"}, terminal, terminal)
			terminal.Close()
		}()
		widest := 0
		lines := bufio.NewScanner(shown)
		for lines.Scan(); lines.Scan(); { // the first is a title
			widest = max(widest, term.Width(strings.TrimRight(lines.Text(), "\r")))
		}
		if widest > columns || widest < columns-20 {
			t.Errorf("the longest line takes %d columns of %d", widest, columns)
		}
	}
}

// TestNothingIsWiderThanTheTerminal: what people read is folded, on both streams, with
// colours or without; only a word that has no space in it stands out.
func TestNothingIsWiderThanTheTerminal(t *testing.T) {
	testtier.Long(t)
	const columns = 60
	commands := [][]string{
		{"check", "kip-101-data-loss"},
		{"check", "kip-101-data-loss", "die-hard", "--max-states", "10"},
		{"check", "--model", "kafka", "--set", "replicas=2", "--max-states", "100"},
		{"check", "--model", "kafka", "--set", "replicas=two", "--set", "min_insync_replicas=9"},
		{"simulate", "-q", "kip-101-data-loss", "--walks", "20"},
		{"cert", "diff", "-q", "die-hard", "two-phase-commit"},
		{"list", "switches"}, {"list", "rules", "--model", "kafka"},
		{"list", "properties"}, {"list", "models", "--model", "kafka"}, {"list", "variants"},
		{"matrix", "--columns", "releases"},
		{"matrix", "-q", "--no-cache", "--columns", "2.1,2.8", "kafka-14704-broken"},
	}
	if testtier.Full() {
		commands = append(commands, [][]string{
			{"check", "-v", "--full", "kip-101-data-loss"},
			{"list", "specs"}, {"list", "specs", "--release", "2.8"},
			{"explain", "KIP-320"}, {"show", "kip-101-data-loss"},
			{"matrix", "--columns", "3.7,4.1", "--changed"},
		}...)
	}
	for _, args := range commands {
		shown, terminal := openTerminal(t, columns, 24)
		go func() {
			mc(args, terminal, terminal)
			terminal.Close()
		}()
		lines := 0
		for all := bufio.NewScanner(shown); all.Scan(); lines++ {
			parts := strings.Split(strings.TrimRight(all.Text(), "\r"), "\r") // the progress line
			line := parts[len(parts)-1]
			if n := term.Width(line); n > columns && strings.Contains(strings.TrimSpace(line), " ") {
				t.Errorf("mc %s: %d columns of %d: %q", strings.Join(args, " "), n, columns, line)
			}
		}
		if lines == 0 {
			t.Errorf("mc %s: says nothing", strings.Join(args, " "))
		}
	}
}

// TestProgressOnTerminal checks that long commands report progress when stderr is a terminal.
func TestProgressOnTerminal(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"bench", "--only", "kip-320-e1/none/exact/w1", "--runs", "2"}, "mc: round 2 of 2: kip-320-e1/none/exact/w1"},
		{append([]string{"check", "--model", "kafkaspec/kip-320"}, hugeBounds...), " states, "},
	} {
		shown, terminal := openTerminal(t, 200, 24)
		cmd := exec.Command("mc", c.args...)
		cmd.Stderr = terminal
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		terminal.Close()
		var text strings.Builder
		for !strings.Contains(text.String(), c.want) {
			if _, err := io.CopyN(&text, shown, 1); err != nil {
				t.Errorf("mc %v: stderr lacks %q: %q", c.args, c.want, text.String())
				break
			}
		}
		_ = cmd.Process.Signal(os.Interrupt) // The process may have exited.
		_ = cmd.Wait()
	}
}
