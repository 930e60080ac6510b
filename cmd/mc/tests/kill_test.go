package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
)

// TestKilledAtTheEnd kills a run between its last level and its output: the same
// command gives the whole result when it is resumed, and mc run show does too, unless the check had no verdict yet.
func TestKilledAtTheEnd(t *testing.T) {
	testtier.Long(t)
	root := t.TempDir()
	dir, file := filepath.Join(root, "run"), filepath.Join(root, "t.json")
	args := []string{"check", "-q", testtier.Pick("kip-279", "kip-320-first-try"), "--minimize", "-o", file}
	want, err := exec.Command("mc", args...).Output()
	if err != nil {
		t.Fatalf("%v: %s", err, want)
	}
	trace := contents(file)
	args = append(args, "--dir", dir)
	for left := ""; left == ""; left = over(dir) { // until a kill comes before the end
		os.Remove(file)
		os.RemoveAll(dir)
		signalWhen(t, exec.Command("mc", args...), os.Kill, func() bool { return over(dir) != "" })
	}
	for _, again := range [][]string{{"run", "show", dir}, append(args, "--resume", "--max-depth", "1")} {
		got, err := exec.Command("mc", again...).CombinedOutput()
		if again[0] == "run" && strings.Contains(string(got), "has saved no verdict") {
			continue
		}
		if err != nil {
			t.Fatalf("%v: %v: %s", again, err, got)
		}
		if diff := cmp.Diff(told(string(want)), told(string(got))); diff != "" {
			t.Errorf("%v:\n%s", again, diff)
		}
	}
	if contents(file) != trace {
		t.Error("the trace file is another one")
	}
	if over(dir) != "" {
		t.Error("the result that was told is still there")
	}
}

// told are the lines of a result without time, memory, and the ways to see and to replay it.
func told(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if !strings.Contains(line, "workers, ") {
			line, _, _ = strings.Cut(line, ": mc ")
			lines = append(lines, line)
		}
	}
	return lines
}

// signalWhen runs cmd until it exits and sends it sig as soon as ready returns true.
func signalWhen(t *testing.T, cmd *exec.Cmd, sig os.Signal, ready func() bool) {
	t.Helper()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	go func() { _ = cmd.Wait(); close(done) }()
	until(done, ready)
	_ = cmd.Process.Signal(sig) // The process may have exited.
	<-done
}

// until polls a condition as long as the process lives.
func until(done <-chan struct{}, holds func() bool) {
	for !holds() {
		select {
		case <-done:
			return
		case <-time.After(200 * time.Microsecond):
		}
	}
}

// over tells what of the end of a search a directory holds: "levels", "result",
// or nothing.
func over(dir string) string {
	data := contents(filepath.Join(dir, "run.json"))
	switch {
	case !strings.Contains(data, `"Ended": {`):
		return ""
	case strings.Contains(data, `"Rebuilt": true`):
		return "result"
	}
	return "levels"
}

func contents(file string) string {
	data, _ := os.ReadFile(file)
	return string(data)
}
