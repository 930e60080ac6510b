package effect

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"syscall"

	"mc/internal/tla/value"
)

// maxRemembered limits the results of commands that a Runtime keeps for traces.
const maxRemembered = 1 << 16

// run executes a command with additional environment variables. If args is not value.None,
// each word of the command is a template for them. A repeated evaluation runs nothing, and
// gives the result that the search got.
func (c *Call) run(env, words, args val) val {
	h := c.Heap
	command := texts(h, h.Sequence(words), textOf)
	if len(command) == 0 {
		value.Fail("the command is empty")
	}
	if !h.IsFunc(env) || !h.IsRecord(env) {
		h.Mismatch("a record", env)
	}
	key := [3]val{h.Intern(env), h.Intern(words)}
	if args != value.None {
		key[2] = h.Intern(args)
		values := texts(h, h.Sequence(args), textOf)
		for i, word := range command {
			command[i] = string(expand(h, word, values))
		}
	}
	if !c.AllowExec {
		value.FailAs(value.Forbidden, "the specification runs the command %q, and running commands is not allowed", command[0])
	}
	if !c.acts() {
		unlock := c.lock()
		result, searched := c.commands[key], c.latest != c.initial || c.Status.Live
		if unlock(); result != value.None {
			return result
		}
		// A replay has no search whose results it could reuse, so it runs each command once.
		if searched {
			value.FailAs(value.Unsupported, "the command %q can run only during a search", command[0])
		}
	}
	c.perform(Run)
	variables := os.Environ()
	for i, text := range texts(h, h.Items(env), unquoted) {
		variables = append(variables, h.Text(h.Elements(h.Domain(env))[i])+"="+text)
	}
	result := h.Intern(execute(h, command, variables))
	defer c.lock()()
	if len(c.commands) == maxRemembered {
		clear(c.commands)
	}
	c.commands[key] = result
	return result
}

// execute waits for a command, and ends it if the evaluation is cancelled.
func execute(h *heap, command, variables []string) val {
	limit := h.TextLimit(value.MaxElements)
	stdout, stderr := limitedBuffer{limit: limit}, limitedBuffer{limit: limit}
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr = variables, &stdout, &stderr
	failOn(cmd.Start(), "run", command[0])
	defer func() { _ = cmd.Process.Kill() }() // This does nothing once Wait has returned.
	var err error
	await(h, func() { err = cmd.Wait() })
	switch full := stdout.full || stderr.full; {
	case full && limit < value.MaxElements:
		value.FailAs(value.Memory, "the output of %s needs more memory than the limit allows", command[0])
	case full:
		value.FailAs(value.Limit, "the output of %s is longer than %d bytes", command[0], limit)
	case !errors.As(err, new(*exec.ExitError)):
		failOn(err, "run", command[0])
	}
	return outcome(h, exitValue(cmd.ProcessState), stdout.text.String(), stderr.text.String())
}

// exitValue is the exit code of a process. As in Java, a signal gives 128 plus its number.
func exitValue(state *os.ProcessState) int {
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return 128 + int(status.Signal())
	}
	return state.ExitCode()
}

// limitedBuffer accepts text up to a limit.
type limitedBuffer struct {
	text  bytes.Buffer
	limit int
	full  bool
}

func (b *limitedBuffer) Write(p []byte) (int, error) {
	if b.full = b.full || b.text.Len()+len(p) > b.limit; b.full {
		return 0, bytes.ErrTooLarge
	}
	return b.text.Write(p)
}
