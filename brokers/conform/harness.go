package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"time"

	"mc/brokers/internal/jvm"
)

// patience is how long an answer of the harness may take.
const patience = 2 * time.Minute

// brokers take a schedule: they begin a cluster, take commands, and pass each
// answer, in order, the first to the start, until one is not wanted.
type brokers interface {
	play(begin start, commands []command, each func(i int, s *snapshot) (goOn bool)) error
}

// harness is a running process of Kafka's classes.
type harness struct {
	cmd    *exec.Cmd
	in     io.WriteCloser
	out    *bufio.Reader
	stderr *tail
}

// launch starts the classes of a release, which build.sh has made ready.
func launch(version string) (*harness, error) {
	cmd, err := jvm.Command(version)
	if err != nil {
		return nil, err
	}
	h := &harness{cmd: cmd, stderr: &tail{}}
	h.cmd.Stderr = h.stderr
	if h.in, err = h.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := h.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	h.out = bufio.NewReaderSize(out, 1<<16)
	return h, h.cmd.Start()
}

func (h *harness) play(begin start, commands []command, each func(i int, s *snapshot) (goOn bool)) error {
	var text bytes.Buffer
	lines := json.NewEncoder(&text)
	if err := lines.Encode(map[string]start{"start": begin}); err != nil {
		return err
	}
	for _, c := range commands {
		if err := lines.Encode(c); err != nil {
			return err
		}
	}
	wrote := make(chan error, 1)
	go func() { // the harness may be waiting for its answers to be read
		_, err := h.in.Write(text.Bytes())
		wrote <- err
	}()
	watchdog := time.AfterFunc(patience, func() { _ = h.cmd.Process.Kill() })
	defer watchdog.Stop()
	wanted := true
	for i := range 1 + len(commands) {
		line, err := h.out.ReadBytes('\n')
		if err != nil {
			return fmt.Errorf("the harness ended at command %d of %d: %w\n%s", i, len(commands), err, h.stderr)
		}
		if !wanted {
			continue
		}
		s, err := parse(line)
		if err != nil {
			return fmt.Errorf("the harness answered command %d with %q: %w", i, line, err)
		}
		wanted = each(i, s)
	}
	return <-wrote
}

func parse(line []byte) (*snapshot, error) {
	s := &snapshot{}
	d := json.NewDecoder(bytes.NewReader(line))
	d.DisallowUnknownFields()
	return s, d.Decode(s)
}

// close ends the process.
func (h *harness) close() error { return errors.Join(h.in.Close(), h.cmd.Wait()) }

// tail keeps the end of what is written to it.
type tail struct{ text []byte }

func (t *tail) Write(p []byte) (int, error) {
	t.text = append(t.text, p...)
	if over := len(t.text) - 8000; over > 0 {
		t.text = t.text[over:]
	}
	return len(p), nil
}

func (t *tail) String() string { return string(t.text) }
