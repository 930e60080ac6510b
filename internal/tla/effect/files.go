package effect

// This file finds the files that operators name, and records the inputs of a model.

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/sourcefs"
	"mc/internal/tla/value"
	"mc/model/transition"
)

// maxFileBytes limits a file that an operator reads.
const maxFileBytes = transition.MaxDataFile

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
	parsed    map[readKey]parsedFile
	written   map[string]bool // by absolute path
	harmless  map[string]bool // the paths that refuseCode has accepted
	author    fileguard.Author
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

// copyName returns the name under which a sharded run keeps a file, beside the root module.
func copyName(path string) string { return url.QueryEscape(path) + ".mc-input" }

// find returns the path of a file to read, or that of its copy. As in TLC, a path is relative
// to the working directory. If no file is there, it may be relative to the root module.
func (r *Runtime) find(path string) string {
	if len(r.Sources) > 0 && !r.Mutates && transition.IsSourceCopy(r.Sources[0]) {
		copied := sourcefs.Resolve(sourcefs.Dir(r.Sources[0]), copyName(path))
		if _, err := sourcefs.Stat(copied); err == nil {
			return copied
		}
	}
	if _, err := sourcefs.Stat(path); r.Mutates || sourcefs.IsAbs(path) || !errors.Is(err, fs.ErrNotExist) || len(r.Sources) == 0 {
		return path
	}
	beside := sourcefs.Resolve(sourcefs.Dir(r.Sources[0]), path)
	if _, err := sourcefs.Stat(beside); err == nil {
		return beside
	}
	return path
}

// record notes an input, unless the model wrote it.
func (r *Runtime) record(in Input) {
	defer r.lock()()
	switch i := slices.IndexFunc(r.inputs, func(old Input) bool { return old.Path == in.Path }); {
	case r.written[sourcefs.Abs(in.Path)]:
	case i < 0:
		r.inputs = append(r.inputs, in)
	default:
		in.counted = in.counted && r.inputs[i].counted
		r.inputs[i] = in
	}
}

// failOn reports an error in reading or writing a file.
func failOn(err error, verb, path string) {
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	if errors.Is(err, errTooLarge) {
		value.FailAs(value.Limit, "cannot %s %s: %v", verb, path, err)
	} else if err != nil {
		value.Fail("cannot %s %s: %v", verb, path, err)
	}
}
