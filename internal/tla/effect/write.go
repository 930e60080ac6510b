package effect

// This file writes files for the operators, and decides which files a specification may write.

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"mc/internal/base/builtin"
	"mc/internal/base/fileguard"
	"mc/internal/base/sourcefs"
	"mc/internal/tla/value"
)

// writeMode says how a write treats the file system.
type writeMode struct {
	put     func(author *fileguard.Author, path string, data []byte) error
	appends bool
}

var (
	replacing              = writeMode{put: (*fileguard.Author).WriteBytes}
	replacingWithDirectory = writeMode{put: putWithDirectory}
	overwriting            = writeMode{put: (*fileguard.Author).Overwrite}
	appending              = writeMode{put: (*fileguard.Author).Append, appends: true}
)

func putWithDirectory(author *fileguard.Author, path string, data []byte) error {
	if dir, _ := filepath.Split(path); dir != "" { // filepath.Dir would resolve ".." without regard to links.
		if err := os.MkdirAll(dir, 0o777); err != nil {
			return err
		}
	}
	return author.WriteBytes(path, data)
}

var errSkipped = errors.New("this command does not write the files of an ALIAS")

// writes reports whether the call is the evaluation that performs its writes.
func (c *Call) writes() bool {
	if c.Alias != nil {
		return c.Alias.Writes && !c.Quiet
	}
	return c.acts()
}

// write is the only way in which an operator changes the file system. It fails for a file
// that the specification must not write, and returns any other error.
func (c *Call) write(path string, data []byte, mode writeMode) (err error) {
	if c.Alias != nil && !(c.Alias.Writes && c.AllowWrite) {
		return errSkipped
	} else if !c.writes() { // The first evaluation has written the file.
		return nil
	}
	if c.perform(Write); !c.AllowWrite {
		c.warnOnce("this command does not let a specification write files, so " + path + " was not written")
		return nil
	}
	if builtin.Is(path) {
		return errors.New("built-in files are read-only")
	}
	c.refuseCode(path)
	if err := c.checkOutput(path, mode.appends); err != nil {
		value.FailAs(value.Unsupported, "%v", err) // TLC would write the file, so AssertError must not catch this.
	}
	if isStream(path) {
		await(c.Heap, func() { err = mode.put(&c.author, path, data) })
	} else {
		err = mode.put(&c.author, path, data)
	}
	if errors.As(err, new(*fileguard.SourceError)) {
		value.FailAs(value.Unsupported, "%v", err)
	}
	defer c.lock()()
	if err == nil {
		c.written[sourcefs.Abs(path)] = true
	}
	return err
}

// refuseCode fails if writing a file could make a command run later, unless commands are allowed.
// A specification cannot create links or change permissions, so it suffices to check a path once.
func (c *Call) refuseCode(path string) {
	defer c.lock()()
	if c.AllowExec || c.harmless[path] {
		return
	}
	if place := fileguard.CodePlace(path); place != "" {
		value.FailAs(value.Forbidden, "the specification writes %q, which is %s, and writing there is not allowed", path, place)
	}
	c.harmless[path] = true
}

// checkOutput returns an error if a file is an input of the command or of the model.
func (c *Call) checkOutput(path string, appends bool) error {
	defer c.lock()()
	output, err := sourcefs.Stat(path)
	if err != nil || !output.Mode().IsRegular() || c.written[sourcefs.Abs(path)] {
		return nil
	}
	protected := slices.Clone(c.Sources)
	for _, in := range c.inputs {
		if in.Digest != "" && !(in.counted && appends) {
			protected = append(protected, in.Path)
		}
	}
	for _, name := range protected {
		if input, err := sourcefs.Stat(name); err == nil && os.SameFile(input, output) {
			return &fileguard.ConflictError{Output: path, Input: name}
		}
	}
	return fileguard.Check(path)
}

// mustWrite is write for an operator that fails on every error.
func (c *Call) mustWrite(path string, data []byte, mode writeMode) val {
	return wasWritten(c.write(path, data, mode), path)
}

// wasWritten returns TRUE after a write, and FALSE if an ALIAS has skipped it. It fails on any other error.
func wasWritten(err error, path string) val {
	if errors.Is(err, errSkipped) {
		return value.False
	}
	failOn(err, "write", path)
	return value.True
}
