package replicatest

import (
	"crypto/sha256"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

const (
	// stepsVariable is the environment variable with a schedule to run instead of the check.
	stepsVariable = "MC_STEPS"
	savedFormat   = "mc.steps/2"
	savedSuffix   = ".steps"
)

// readableFormats are the first lines of saved failures. Each version only adds steps.
var readableFormats = []string{"mc.steps/1", savedFormat}

// schedule is a run that can be saved and repeated.
type schedule struct {
	minISR int
	steps  []step
}

func (s schedule) lines() []string {
	lines := []string{fmt.Sprint("min-isr ", s.minISR)}
	for _, next := range s.steps {
		lines = append(lines, next.String())
	}
	return lines
}

var stepsByText = sync.OnceValue(func() map[string]step {
	all := firstBrokers(maxBrokers)
	steps := append(allSteps(all, math.MaxUint8), step{op: opStart})
	for _, held := range all.subsets() {
		steps = append(steps, step{op: opSettle, arg: uint8(held)}, step{op: opQuiesce, arg: uint8(held)})
	}
	byText := map[string]step{}
	for _, s := range steps {
		byText[s.String()] = s
	}
	return byText
})

// parseStep reads a step whose words are separated by single spaces.
func parseStep(text string) (s step, ok bool) {
	for _, fault := range callFaults(firstBrokers(maxBrokers)) {
		if plain, hasFault := strings.CutSuffix(text, " "+fault.String()); hasFault {
			s, ok = stepsByText()[plain]
			return s.withFault(fault), ok && !s.op.isRecovery()
		}
	}
	s, ok = stepsByText()[text]
	return s, ok
}

// parseSchedule reads the lines of a schedule. It stops the check if one is invalid.
func parseSchedule(source string, lines []string) (s schedule) {
	for _, line := range lines {
		line = strings.Join(strings.Fields(line), " ")
		next, isStep := parseStep(line)
		number, isMinISR := strings.CutPrefix(line, "min-isr ")
		minISR, err := strconv.Atoi(number)
		switch {
		case line == "":
		case isMinISR && err == nil && len(s.steps) == 0:
			s.minISR = minISR
		case isStep:
			s.steps = append(s.steps, next)
		default:
			stop("%s: step %d, %.80q, is unknown; write a step such as \"replicate b2\"", source, len(s.steps)+1, line)
		}
	}
	return s
}

var unsafeInFileName = regexp.MustCompile(`[^\w.=-]`)

// savedDir returns the directory with a test's failures.
func savedDir(test string) string {
	return filepath.Join("testdata", "mc", unsafeInFileName.ReplaceAllString(test, "_"))
}

// save writes a schedule to a file whose name depends on its steps.
func (s schedule) save(dir string) (file string, err error) {
	text := savedFormat + "\n" + strings.Join(s.lines(), "\n") + "\n"
	sum := sha256.Sum256([]byte(text))
	file = filepath.Join(dir, fmt.Sprintf("%x%s", sum[:4], savedSuffix))
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	return file, os.WriteFile(file, []byte(text), 0o644)
}

func savedFiles(dir string) []string {
	files, _ := filepath.Glob(filepath.Join(dir, "*"+savedSuffix)) // The pattern is valid.
	return files
}

func readSchedule(file string) schedule {
	text, err := os.ReadFile(file)
	if err != nil {
		stop("%v", err)
	}
	lines := strings.Split(string(text), "\n")
	if !slices.Contains(readableFormats, strings.TrimSpace(lines[0])) {
		stop("%s: line 1 is not %q; delete the file, or use the mc that wrote it", file, savedFormat)
	}
	return parseSchedule(file, lines[1:])
}
