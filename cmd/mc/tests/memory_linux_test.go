package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// peakOf runs mc in a separate process. It returns the exit code, the output, the peak
// resident set size in bytes, and the part of that size that maps the executable.
func peakOf(t *testing.T, environment []string, args ...string) (code int, out string, peak, mapped uint64) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "status")
	cmd := exec.Command("mc", args...)
	cmd.Env = append(append(os.Environ(), peakFile+"="+file, "GOGC="), environment...) // GOGC would keep mc from tuning the collector.
	text, err := cmd.CombinedOutput()
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	status, err := os.Open(file)
	if err != nil {
		t.Fatalf("the process did not say how much memory it had: %v", err)
	}
	defer status.Close()
	for scan := bufio.NewScanner(status); scan.Scan(); {
		name, line, _ := strings.Cut(scan.Text(), ":")
		if size := map[string]*uint64{"VmHWM": &peak, "RssFile": &mapped}[name]; size != nil {
			if _, err := fmt.Sscanf(line, "%d kB", size); err != nil {
				t.Fatal(err)
			}
		}
	}
	return cmd.ProcessState.ExitCode(), string(text), peak << 10, mapped << 10
}

// allowed returns how much memory a process may allocate under a given --memory limit.
// It excludes the mapped executable, whose resident size depends on the page cache and on
// the test code. The memory area of .ci/full checks the total for the product itself.
func allowed(memory uint64) uint64 { return memory + memory/10 + 10<<20 }

// TestDefaultMemory: where there is little memory and no limit is given, a run
// ends by itself before it would be ended, with the code of a cut, and says
// what would let it go on; in a directory it goes on.
func TestDefaultMemory(t *testing.T) {
	t.Parallel()
	testtier.FullOnly(t)
	checkDefaultMemory(t, 100, "12")
	checkDefaultMemory(t, 400, "15")
}

// checkDefaultMemory runs searches with GOMEMLIMIT set to room MiB.
func checkDefaultMemory(t *testing.T, room uint64, depth string) {
	t.Helper()
	environment := []string{fmt.Sprintf("GOMEMLIMIT=%dMiB", room)}
	args := []string{"check", "-q", "kip-320", "--set", "max_leader_epoch=4", "--set", "max_records=3"}
	code, out, peak, _ := peakOf(t, environment, args...)
	want := fmt.Sprintf("the default memory limit is a share of GOMEMLIMIT (%dMiB); use --dir DIR to spill states to disk", room)
	if code != 3 || !strings.Contains(out, "stopped by memory") || !strings.Contains(out, want) {
		t.Errorf("exit code %d:\n%s", code, out)
	}
	t.Logf("peak %d MiB of %d", peak>>20, room)
	if peak > room<<20 {
		t.Errorf("%d MiB of memory where there are %d", peak>>20, room)
	}
	code, out, peak, _ = peakOf(t, environment, append(args, "--dir", filepath.Join(t.TempDir(), "run"), "--max-depth", depth)...)
	if code != 3 || !strings.Contains(out, "stopped by max-depth "+depth) {
		t.Errorf("in a directory: exit code %d:\n%s", code, out)
	}
	t.Logf("in a directory: peak %d MiB of %d", peak>>20, room)
	if peak > room<<20 {
		t.Errorf("in a directory: %d MiB of memory where there are %d", peak>>20, room)
	}
}

// TestMinimizeMemory: the search for a trace that is easier to follow keeps to
// its limit, too, and shows what it has come to.
func TestMinimizeMemory(t *testing.T) {
	testtier.Long(t)
	trace := filepath.Join(t.TempDir(), "v18.json")
	if out, err := exec.Command("mc", "check", "-q", "isr-expansion-below-epoch-start", "-o", trace).CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	const limit = 32
	code, out, peak, mapped := peakOf(t, nil, "show", trace, "--minimize", "--memory", fmt.Sprintf("%dMiB", limit))
	if code != 0 || !strings.Contains(out, "a simpler trace may exist: minimization ran out of memory") {
		t.Errorf("exit code %d:\n%s", code, out)
	}
	t.Logf("allocated %.1f MiB", float64(peak-mapped)/(1<<20))
	if most := allowed(limit << 20); peak-mapped > most {
		t.Errorf("%d bytes of memory, at most %d are allowed", peak-mapped, most)
	}
}

// TestMemoryLimit: a process keeps to --memory, but for a tenth and what it
// needs for itself, in every order and with every store, in memory and on disk.
func TestMemoryLimit(t *testing.T) {
	limit := testtier.Pick[uint64](4, 32)
	for _, how := range testtier.Sample([]string{"", "--store interned", "--store fp64", "--store fp128", "--search depth-first",
		"--search guided", "--dir run"}, 1) {
		args := append([]string{"check", "-q", "kip-320", "--set", "max_leader_epoch=3", "--set", "max_records=3",
			"--memory", fmt.Sprintf("%dMiB", limit)}, strings.Fields(how)...)
		cut := "stopped by memory"
		if how == "--dir run" {
			args[len(args)-1] = filepath.Join(t.TempDir(), "run")
			args, cut = append(args, "--max-states", "1500000"), "stopped by max-states"
		}
		code, out, peak, mapped := peakOf(t, nil, args...)
		if code != 3 || !strings.Contains(out, cut) {
			t.Errorf("%s: exit code %d:\n%s", how, code, out)
		}
		t.Logf("%s: allocated %.1f MiB", how, float64(peak-mapped)/(1<<20))
		if most := allowed(limit << 20); peak-mapped > most {
			t.Errorf("%s: %d bytes of memory, at most %d are allowed", how, peak-mapped, most)
		}
	}
}

// TestFewFiles: a run that spills may have more files than a process may have
// open.
func TestFewFiles(t *testing.T) {
	testtier.Long(t)
	const script = `ulimit -n 40 && exec mc check -q kip-320 --set max_leader_epoch=2 --dir "$1" --memory 4MiB`
	out, err := exec.Command("sh", "-c", script, "sh", filepath.Join(t.TempDir(), "run")).CombinedOutput()
	if err != nil || !strings.Contains(string(out), " 737,794 distinct,") {
		t.Errorf("%v:\n%s", err, out)
	}
}

// TestFinishedSearchesLeaveMemory runs searches that each fit the limit, and together need several times as much.
func TestFinishedSearchesLeaveMemory(t *testing.T) {
	testtier.Long(t)
	const (
		module = `---- MODULE Log ----
EXTENDS Naturals, Sequences
CONSTANTS Length, Most
VARIABLE log
Init == log = <<>>
Next == Len(log) < Length /\ \E v \in 1..4 : log' = Append(log, [value |-> v, at |-> Len(log)])
Short == \/ Len(log) <= Most
         \/ \E i \in DOMAIN log : log[i].value < 4
====`
		config                 = "INIT Init NEXT Next INVARIANT Short CHECK_DEADLOCK FALSE CONSTANTS Length = %d Most = %d"
		limit, moduleAllowance = 32 << 20, 26 << 20
	)
	suite := func(specs, length, most int) map[string]string {
		files := map[string]string{"Log.tla": module}
		for i := range specs {
			files[fmt.Sprintf("Log%d.cfg", i)] = fmt.Sprintf(config, length, most)
		}
		return files
	}
	controlled := suite(1, 8, 8)
	controlled["log.yaml"] = "name: log\nmodel: Log.tla\nconfig: Log0.cfg\ncontrols:\n"
	for i := range 12 {
		controlled["log.yaml"] += fmt.Sprintf("  shorter-%d:\n    set: {Most: 7}\n", i)
	}
	for name, c := range map[string]struct {
		files map[string]string
		code  int
	}{
		"passing": {suite(12, 8, 8), 0}, "failing": {suite(12, 8, 7), 12}, "tiny": {suite(100, 1, 1), 0}, "controls": {controlled, 0},
	} {
		dir := writeFiles(t, c.files)
		code, out, peak, mapped := peakOf(t, nil, "check", "-q", dir, "--cache", "off", "--workers", "1", "--jobs", "1", "--memory", "32MiB",
			"--report", "junit="+filepath.Join(dir, "report.xml"))
		if code != c.code {
			t.Errorf("%s: exit code %d, want %d:\n%s", name, code, c.code, out)
		}
		t.Logf("%s: allocated %d MiB", name, (peak-mapped)>>20)
		if most := allowed(limit) + moduleAllowance; peak-mapped > most {
			t.Errorf("%s: %d MiB of memory, at most %d MiB are allowed", name, (peak-mapped)>>20, most>>20)
		}
	}
}
