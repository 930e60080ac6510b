package effect

// This file implements the operators of IOUtils for the environment and for numbers.

import (
	"os"
	"slices"
	"strconv"
	"strings"

	"mc/internal/tla/value"
	"mc/model/transition"
)

func (c *Call) noteVariable(name, digest string) {
	defer c.lock()()
	c.variables[name] = digest
}

func environment(c *Call) val {
	isNamed := func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return c.CanName != nil && c.CanName(name)
	}
	entries := slices.DeleteFunc(os.Environ(), func(entry string) bool { return !isNamed(entry) })
	entries = append(entries, slices.DeleteFunc(slices.Clone(c.Unnamed), isNamed)...)
	if c.DigestsUnnamed {
		c.noteVariable(transition.WholeEnvironment, transition.EnvironmentDigest(os.Environ()))
	} else {
		c.noteVariable(transition.WholeEnvironment, transition.EnvironmentDigest(entries))
	}
	var fields []any
	seen := map[string]bool{"": true}
	for _, entry := range slices.Sorted(slices.Values(entries)) {
		if name, text, _ := strings.Cut(entry, "="); !seen[name] {
			seen[name], fields = true, append(fields, name, text)
		}
	}
	return Record(c.Heap, fields...)
}

// variable returns the environment variable that the argument names.
func (c *Call) variable() (text string, set bool) {
	text, set = os.LookupEnv(c.text(0))
	c.noteVariable(c.text(0), digest([]byte(strconv.FormatBool(set)+text)))
	return text, set
}

func environmentHas(c *Call) val {
	if c.Heap.IsUntypedModel(c.Args[0]) {
		return value.False
	}
	_, set := c.variable()
	return value.Bool(set)
}

func environmentAt(c *Call) val {
	text, set := c.variable()
	if !set {
		value.Fail("the environment variable %s is not set", c.text(0))
	}
	return c.Heap.String(text)
}

func atoi(c *Call) val {
	n, err := strconv.ParseInt(c.text(0), 10, 32)
	if err != nil {
		c.Heap.Mismatch("the digits of a 32-bit integer", c.Args[0])
	}
	return c.Heap.Int(int(n))
}

func zeroPad(c *Call) val {
	text, width := c.Heap.ToString(c.Args[0]), min(c.Heap.AsInt(c.Args[1]), value.MaxElements+1)
	c.Heap.Borrow(2 * max(width, len(text)))
	return c.Heap.String(strings.Repeat("0", max(0, width-len(text))) + text)
}

// outcome returns the record with which IOUtils reports a result.
func outcome(h *heap, exitValue int, stdout, stderr string) val {
	return Record(h, "exitValue", exitValue, "stdout", strings.ToValidUTF8(stdout, "\ufffd"), "stderr", strings.ToValidUTF8(stderr, "\ufffd"))
}
