package effect

// This file implements Serialize and Deserialize of IOUtils. For the format TXT, they report
// most errors in their result.

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"

	"mc/internal/base/sourcefs"
	"mc/internal/tla/value"
)

func option(h *heap, options val, name string) val { return h.Apply(options, h.String(name)) }

// format returns the format that the options name.
func format(h *heap, options val, supported ...string) string {
	name := textOf(h, option(h, options, "format"))
	if !slices.Contains(supported, name) {
		value.FailAs(value.Unsupported, "the format %q is not supported; use %s", name, strings.Join(supported, " or "))
	}
	return name
}

// charset returns a function that checks text against the character set that the options name.
func charset(h *heap, options val) func(text []byte) error {
	name := textOf(h, option(h, options, "charset"))
	ascii := slices.Contains([]string{"US-ASCII", "ASCII"}, strings.ToUpper(name))
	if !ascii && !slices.Contains([]string{"UTF-8", "UTF8"}, strings.ToUpper(name)) {
		value.FailAs(value.Unsupported, "the character set %q is not supported; use UTF-8", name)
	}
	return func(text []byte) error {
		if !utf8.Valid(text) || ascii && utf8.RuneCount(text) != len(text) {
			return fmt.Errorf("the text is not %s", name)
		}
		return nil
	}
}

// invalid returns the evaluation error of reading some arguments. It lets other errors pass.
func invalid(read func()) error {
	err := value.Catch(read)
	if err != nil && err.(*value.Error).Class != value.Evaluation {
		panic(err)
	}
	return err
}

func serialize(c *Call) val {
	h, options := c.Heap, c.Args[2]
	var path string
	var names []string
	var check func([]byte) error
	read := func() {
		path, check, names = c.text(1), charset(h, options), texts(h, h.Sequence(option(h, options, "openOptions")), textOf)
	}
	write := func(data []byte) error {
		if err := check(data); err != nil {
			return err
		}
		return c.writeAs(names, path, data)
	}
	if format(h, options, "TXT", "NDJSON") == "NDJSON" {
		read()
		return wasWritten(write(jsonLines(h, c.Args[0])), path)
	}
	var data []byte
	if err := invalid(func() { read(); data = h.Append(nil, c.text(0)) }); err != nil {
		return outcome(h, 1, "", "Serialize error invalid parameters: "+err.Error())
	}
	if err := write(data); err != nil {
		return outcome(h, 1, "", "Serialize error writing to the file: "+err.Error())
	}
	return outcome(h, 0, "Finish writing to the file with success!", "") // Specifications compare this text.
}

var openOptions = strings.Fields("WRITE APPEND TRUNCATE_EXISTING CREATE CREATE_NEW SPARSE SYNC DSYNC")

// writeAs writes a file as the names of Java's StandardOpenOption say.
func (c *Call) writeAs(names []string, path string, data []byte) error {
	has := func(name string) bool { return slices.Contains(names, name) }
	for _, name := range names {
		if name == "DELETE_ON_CLOSE" {
			value.FailAs(value.Unsupported, "the open option %s is not supported, because a specification cannot delete files", name)
		} else if !slices.Contains(openOptions, name) {
			return fmt.Errorf("%q is not an open option for writing; use %s", name, strings.Join(openOptions, ", "))
		}
	}
	mode := overwriting
	switch {
	case has("APPEND") && has("TRUNCATE_EXISTING"):
		return errors.New("the open options APPEND and TRUNCATE_EXISTING exclude each other")
	case has("APPEND"):
		mode = appending
	case has("TRUNCATE_EXISTING") || len(names) == 0:
		mode = replacing
	}
	switch _, err := sourcefs.Stat(path); {
	case !c.writes() || !c.AllowWrite:
	case err == nil && has("CREATE_NEW"):
		return &fs.PathError{Op: "create", Path: path, Err: fs.ErrExist}
	case err != nil && len(names) > 0 && !has("CREATE") && !has("CREATE_NEW"):
		return err
	}
	return c.write(path, data, mode)
}

func deserialize(c *Call) val {
	h := c.Heap
	format(h, c.Args[1], "TXT")
	var path string
	var check func([]byte) error
	if err := invalid(func() { path, check = c.text(0), charset(h, c.Args[1]) }); err != nil {
		return outcome(h, 1, "", "Deserialize error invalid parameters: "+err.Error())
	}
	return c.parse(path, func(f *dataFile) val {
		data, err := f.content()
		if err == nil {
			err = check(data)
		} else if errors.Is(err, errTooLarge) {
			failOn(err, "read", f.path)
		}
		if err != nil {
			return outcome(h, 1, "", "Deserialize error reading from the file: "+err.Error())
		}
		h.Borrow(len(data))
		return outcome(h, 0, string(data), "")
	})
}
