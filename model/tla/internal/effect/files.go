package effect

// This file reads and writes files for the operators, and records the inputs of a model.

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/bounded"
	"mc/internal/builtin"
	"mc/internal/core"
	"mc/internal/fileguard"
	"mc/model/tla/internal/value"
)

// maxFileBytes limits a file that an operator reads.
const maxFileBytes = core.MaxDataFile

// Input is a file that the model has read.
type Input struct {
	Path   string
	Digest string // of the content, in hexadecimal; empty if the file does not exist
	Copy   string // the name of its copy in a sharded run

	counted bool // only CSVRecords has read it
}

// Log is a file with one JSON value on each line.
type Log struct {
	Path    string
	Entries value.Value // a canonical tuple
	Lines   []int       // the line number of each entry
}

// files is the part of a Runtime that concerns files and environment variables.
type files struct {
	inputs    []Input
	logs      []Log
	variables map[string]string // the digests of the environment variables that were read
	parsed    map[readKey]val
	written   map[string]bool // by absolute path
}

type readKey struct {
	op   string
	args [4]val
}

// Inputs returns the files that were read, sorted by the model's names for them, and a digest of each environment variable that was read.
func (r *Runtime) Inputs() ([]Input, map[string]string) {
	defer r.lock()()
	return slices.SortedFunc(slices.Values(r.inputs), func(a, b Input) int { return strings.Compare(a.Copy, b.Copy) }), maps.Clone(r.variables)
}

// Logs returns the files that ndJsonDeserialize has read.
func (r *Runtime) Logs() []Log {
	defer r.lock()()
	return slices.Clone(r.logs)
}

func digest(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

func absolute(path string) string {
	if full, err := filepath.Abs(path); err == nil {
		return full
	}
	return path
}

// parse returns the value that convert gives for a file. If the file is unreadable, convert
// receives the error. A model that changes no files reads each file once.
func (c *Call) parse(path string, convert func(path string, data []byte, err error) val) val {
	h, key := c.Heap, readKey{op: c.op}
	for i, arg := range c.Args {
		if arg != value.None {
			key.args[i] = h.Intern(arg)
		}
	}
	unlock := c.lock()
	v, known := c.parsed[key]
	if unlock(); known {
		return v
	}
	poll := h.Poll // The size limit bounds the work, and an interrupted read would be repeated.
	defer func() { h.Poll = poll }()
	h.Poll = nil
	path, data, err := c.read(path)
	v = h.Intern(convert(path, data, err))
	defer c.lock()()
	if !c.Mutates {
		c.parsed[key] = v
	}
	return v
}

// copyName returns the name under which a sharded run keeps a file, beside the root module.
func copyName(path string) string { return url.QueryEscape(path) + ".mc-input" }

// find returns the path of a file to read, or that of its copy. As in TLC, a path is relative
// to the working directory. If no file is there, it may be relative to the root module.
func (r *Runtime) find(path string) string {
	if len(r.Sources) > 0 && !r.Mutates {
		copied := filepath.Join(filepath.Dir(r.Sources[0]), copyName(path))
		if _, err := os.Stat(copied); err == nil {
			return copied
		}
	}
	if _, err := os.Stat(path); r.Mutates || filepath.IsAbs(path) || !errors.Is(err, fs.ErrNotExist) || len(r.Sources) == 0 {
		return path
	}
	beside := filepath.Join(filepath.Dir(r.Sources[0]), path)
	if _, err := os.Stat(beside); err == nil || builtin.Is(beside) && builtin.Exists(beside) {
		return beside
	}
	return path
}

// read returns the path and content of a file, and records it as an input unless the model wrote it.
func (c *Call) read(name string) (path string, data []byte, err error) {
	path = c.find(name)
	counted := c.op == "CSV!CSVRecords"
	if counted && c.Mutates && fileguard.Check(path) == nil {
		fileguard.AllowUpdate(path) // Models count the records of a file before they append to it.
	}
	if builtin.Is(path) {
		var f fs.File
		if f, err = builtin.Open(path); err == nil {
			defer f.Close()
			data, err = bounded.ReadAll(f, maxFileBytes)
		}
	} else {
		data, err = bounded.ReadFile(path, maxFileBytes)
	}
	in := Input{Path: path, Copy: copyName(name), counted: counted}
	if err == nil {
		in.Digest = digest(data)
	}
	defer c.lock()()
	switch i := slices.IndexFunc(c.inputs, func(old Input) bool { return old.Path == path }); {
	case c.written[absolute(path)]:
	case i < 0:
		c.inputs = append(c.inputs, in)
	default:
		in.counted = counted && c.inputs[i].counted
		c.inputs[i] = in
	}
	return path, data, err
}

// failOn reports an error in reading or writing a file.
func failOn(err error, verb, path string) {
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	if err != nil {
		value.Fail("cannot %s %s: %v", verb, path, err)
	}
}

// write replaces a file, or appends to it. It fails for an input, and returns any other error.
func (c *Call) write(path string, data []byte, appending bool) error {
	if !c.acts() {
		return nil
	}
	if c.perform(Write); !c.AllowWrite {
		c.warnOnce("this command does not let a specification write files, so " + path + " was not written")
		return nil
	}
	if err := c.checkOutput(path, appending); err != nil {
		value.Fail("%v", err)
	}
	write := fileguard.WriteBytes
	if appending {
		write = fileguard.Append
	}
	if err := write(path, data); err != nil {
		return err
	}
	defer c.lock()()
	c.written[absolute(path)] = true
	return nil
}

// checkOutput returns an error if a file is an input of the command or of the model.
func (c *Call) checkOutput(path string, appending bool) error {
	defer c.lock()()
	output, err := os.Stat(path)
	if err != nil || !output.Mode().IsRegular() || c.written[absolute(path)] {
		return nil
	}
	protected := slices.Clone(c.Sources)
	for _, in := range c.inputs {
		if in.Digest != "" && !(in.counted && appending) {
			protected = append(protected, in.Path)
		}
	}
	for _, name := range protected {
		if input, err := os.Stat(name); err == nil && os.SameFile(input, output) {
			return &fileguard.ConflictError{Output: path, Input: name}
		}
	}
	return fileguard.Check(path)
}

// writeWithDirectory replaces a file, and creates its directory if necessary.
func (c *Call) writeWithDirectory(path string, data []byte) val {
	if c.AllowWrite && c.acts() {
		failOn(os.MkdirAll(filepath.Dir(path), 0o777), "write", path)
	}
	failOn(c.write(path, data, false), "write", path)
	return value.True
}
