package main

import (
	"bufio"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"mc/internal/base/term"
)

// learnOnTerminal returns what the lesson kip-101 prints on a terminal in response to input.
func learnOnTerminal(t *testing.T, columns, rows uint16, input string) string {
	t.Helper()
	shown, terminal := openTerminal(t, columns, rows)
	cmd := exec.Command("mc", "learn", "kip-101")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if _, err := shown.WriteString(input); err != nil {
		t.Fatal(err)
	}
	go func() {
		_ = cmd.Wait()
		terminal.Close()
	}()
	var text strings.Builder
	for all := bufio.NewScanner(shown); all.Scan(); {
		text.WriteString(all.Text() + "\n")
	}
	return text.String()
}

// TestLearnStops: on a terminal a lesson stops at each question until the reader goes on,
// and a reader who leaves is told neither the answer nor what comes after it.
func TestLearnStops(t *testing.T) {
	text := learnOnTerminal(t, 100, 1000, "\nq\n")
	if n := strings.Count(text, "Press Enter"); n != 2 {
		t.Errorf("it stopped %d times, not twice:\n%s", n, text)
	}
	if n := strings.Count(text, "Answer: "); n != 1 {
		t.Errorf("%d answers were told, not one", n)
	}
	if strings.Contains(text, "is violated") {
		t.Error("the failure is told to a reader who left before it")
	}
}

func TestLearnPausesAtEachScreenful(t *testing.T) {
	const columns, rows, enters = 60, 15, 200
	text := learnOnTerminal(t, columns, rows, strings.Repeat("\n", enters))
	text = strings.TrimLeft(text, "\n") // The terminal echoes the input first.
	screens := regexp.MustCompile(`Press Enter to .*? quit: `).Split(text, -1)
	for _, screen := range screens {
		used := 0
		for line := range strings.Lines(screen) {
			used += max(1, (term.Width(strings.TrimSuffix(line, "\n"))+columns-1)/columns)
		}
		if used >= rows {
			t.Errorf("%d rows without a pause in a terminal of %d rows:\n%s", used, rows, screen)
		}
	}
	if !strings.Contains(screens[len(screens)-1], "mc learn check") {
		t.Errorf("the lesson did not reach its exercises:\n%s", text)
	}
	if piped := successfulOutput(t, "learn", "kip-101"); strings.Contains(string(piped), "Press Enter") {
		t.Error("the lesson pauses without a terminal")
	}
}
