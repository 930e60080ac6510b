package modestest

// This file runs the commands of one cell, and reads their output.

import (
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"mc/explorer"
	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/report/judge"
	"mc/model"
)

// An outcome is what the commands of a cell say about its failure.
type outcome string

const (
	reported   outcome = "reports the failure"
	incomplete outcome = "says that the check is incomplete"
	refused    outcome = "refuses by name"
	passed     outcome = "finds nothing"
	unexpected outcome = "gives an unexpected result"
)

type result struct {
	outcome
	code   judge.Code
	saved  bool // the search can be resumed
	hashed bool // the search compared states by their hashes
}

// A session runs the commands of one cell.
type session struct {
	cell
	module string
	paused sync.Once
	log    strings.Builder // the commands and their output
}

type output struct {
	code           judge.Code
	stdout, stderr string
}

func newSession(t *testing.T, c cell) *session {
	dir := t.TempDir()
	for name, text := range c.files() {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Error(err)
		}
	}
	return &session{cell: c, module: filepath.Join(dir, "M.tla")}
}

func (s *session) run() (r result) {
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(&s.log, "panic: %v\n%s", p, debug.Stack())
			r = result{outcome: unexpected}
		}
	}()
	return s.mode.run(s, s.flags())
}

// mc runs a command line, followed by arguments that may contain spaces.
func (s *session) mc(line string, args ...string) output {
	args = append(strings.Fields(line), args...)
	fmt.Fprintln(&s.log, "$ mc", strings.Join(args, " "))
	stdout, stderr := &stream{session: s}, &stream{session: s}
	code := cli.Main(suite.Suite{}, args, stdout, stderr)
	return s.record(output{code, stdout.text.String(), stderr.text.String()})
}

func (s *session) record(o output) output {
	fmt.Fprintf(&s.log, "%.1500s%.1500s\nexit code %d\n", o.stdout, o.stderr, o.code)
	return o
}

// A stream collects the output of a command. It holds the command at the first pauseMarker.
type stream struct {
	*session
	mutex sync.Mutex
	text  strings.Builder
}

func (w *stream) Write(p []byte) (int, error) {
	if strings.TrimSpace(string(p)) == `"`+pauseMarker+`"` {
		w.paused.Do(w.pause)
		return len(p), nil
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.text.Write(p)
}

// pause lets a time limit pass without using the processor, or interrupts the process.
func (s *session) pause() {
	for _, m := range s.modifiers {
		time.Sleep(m.pause)
	}
	if !s.Has("interrupt") {
		return
	}
	delivered := make(chan os.Signal, 1)
	signal.Notify(delivered, os.Interrupt)
	defer signal.Stop(delivered)
	self, err := os.FindProcess(os.Getpid())
	if err == nil {
		err = self.Signal(os.Interrupt)
	}
	if err != nil {
		panic(err)
	}
	<-delivered
	time.Sleep(time.Millisecond) // The command's handler runs before the search fills the processor again.
}

// readCheck reads the JSON result of a search.
func (s *session) readCheck(o output) result {
	var out struct {
		Checkpoint, Store string
		Exhaustive        bool
		Cut               struct{ Reasons []string }
		Properties        []struct {
			Name    string
			Verdict model.Verdict
		}
	}
	if json.Unmarshal([]byte(o.stdout), &out) != nil || out.Properties == nil {
		return s.readError(o)
	}
	var violated []string
	code := o.code
	claims, open := false, false // that a property holds without having checked it; that one has no verdict
	for _, p := range out.Properties {
		atExit := s.Has("exit") && (p.Name == "Post" || p.Name == "Counted") // The model has ended the search.
		claims = claims || p.Verdict == model.Holds && !atExit && (!out.Exhaustive || p.Name == s.failure.property)
		open = open || p.Verdict == model.Inconclusive
		if p.Verdict == model.Violated {
			violated = append(violated, p.Name)
		}
		if p.Verdict == model.Vacuous && s.Has("constraint") && code == judge.Unmet { // The constraint excludes every fair behavior.
			code = judge.OK
		}
	}
	r := result{s.classify(code, violated), o.code, out.Checkpoint != "", out.Store == explorer.StoreFP128}
	switch {
	case r.outcome != passed || claims:
	case (open || out.Cut.Reasons != nil) && o.code != judge.OK:
		r.outcome = incomplete
	case s.Has("exit") && !out.Exhaustive: // Like a constraint, TLCSet("exit") is part of the model.
		r.outcome = incomplete
	}
	return r
}

// readSimulation reads the JSON result of mc simulate.
func (s *session) readSimulation(o output) result {
	var out struct {
		Steps        int
		Timeout      bool `json:"ended_by_clock"`
		Interrupted  bool
		Inconclusive string
		Properties   []struct {
			Name  string
			Found bool
		}
	}
	if json.NewDecoder(strings.NewReader(o.stdout)).Decode(&out) != nil || out.Properties == nil {
		return s.readError(o)
	}
	var violated []string
	for _, p := range out.Properties {
		if p.Found && p.Name != "goal" {
			violated = append(violated, p.Name)
		}
	}
	r := result{outcome: s.classify(o.code, violated), code: o.code}
	switch {
	case r.outcome != passed:
	case out.Timeout || out.Interrupted || out.Inconclusive != "" || s.Has("exit") || o.code == judge.Inconclusive:
		r.outcome = incomplete
	case out.Steps == 0:
		r.outcome = unexpected
	}
	return r
}

// classify compares the violated properties and the exit code with the failure of the row.
func (s *session) classify(code judge.Code, violated []string) outcome {
	want := judge.OK
	if i := slices.Index(violated, decoy); i >= 0 {
		want, violated = judge.Safety, slices.Delete(violated, i, i+1)
	}
	stopped := code == judge.Interrupted && s.Has("interrupt")
	switch {
	case len(violated) == 0 && (code == want || code == judge.Inconclusive || stopped):
		return passed
	case slices.Equal(violated, []string{s.failure.property}) && (code == judge.Worse(want, s.failure.code) || stopped):
		return reported
	}
	return unexpected
}

// readError reads the output of a command that gave no result.
func (s *session) readError(o output) result {
	r, text := result{outcome: unexpected, code: o.code}, s.withoutPaths(o)
	switch {
	case o.code == judge.OK:
	case o.code == s.failure.code && s.failure.isIn(text):
		r.outcome = reported
	case o.code == judge.Inconclusive || o.code == judge.Interrupted:
		r.outcome = incomplete
	case (o.code == judge.Usage || o.code == judge.BadConfig) && s.namesCause(text):
		r.outcome = refused
	}
	return r
}

// readTLC reads the output of TLC or mc tlc.
func (s *session) readTLC(o output) result {
	const outOfMemory, other = 153, 255
	r, text := result{outcome: unexpected, code: o.code}, s.withoutPaths(o)
	// Under -continue, TLC exits with 0 after it has printed a violation of a safety property.
	continues := s.Has("continue") && s.failure.property != "" && !s.failure.hasPostcondition() && !s.failure.hasLiveness()
	switch {
	case s.failure.isIn(text):
		if o.code != judge.OK || continues {
			r.outcome = reported
		}
	case o.code == outOfMemory || o.code == judge.Interrupted,
		o.code == judge.OK && strings.Contains(text, "is incomplete"),
		o.code == judge.OK && s.mode.command == tlcSimulate && s.Stops() && !s.Is("initial predicate"), // A simulation claims nothing.
		o.code == other && strings.Contains(text, "is inconclusive"):
		r.outcome = incomplete
	case o.code == other && s.namesCause(text),
		o.code == judge.OK && s.Is("initial predicate") && strings.Contains(text, "does not check the initial predicate of Starts"):
		r.outcome = refused
	case o.code == judge.OK:
		r.outcome = passed
	}
	return r
}

func (f *failure) isIn(text string) bool {
	return !f.isControl() && regexp.MustCompile(f.message).MatchString(text)
}

func (s *session) withoutPaths(o output) string {
	return strings.ReplaceAll(o.stdout+o.stderr, filepath.Dir(s.module), "")
}

// namesCause reports whether a refusal names the mode or a modifier of the cell.
func (s *session) namesCause(text string) bool {
	words := slices.Clone(s.mode.words)
	for _, m := range s.modifiers {
		words = append(words, m.words...)
	}
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}
