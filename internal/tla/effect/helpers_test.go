package effect

import (
	"os"
	"path/filepath"
	"testing"

	"mc/internal/tla/value"
)

// A rig applies operators in a temporary working directory, with a temporary home directory.
type rig struct {
	*testing.T
	*Worker
	h *heap
}

func newRig(t *testing.T, o Options) rig {
	t.Chdir(t.TempDir())
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	return rig{t, &Worker{Runtime: NewRuntime(o)}, value.NewTable(nil).NewHeap()}
}

// value converts a string, integer, Boolean or slice. It leaves a TLA+ value unchanged.
func (r rig) value(x any) val {
	list, isList := x.([]any)
	if !isList {
		return r.h.Items(Record(r.h, "x", x))[0]
	}
	items := make([]val, len(list))
	for i, item := range list {
		items[i] = r.value(item)
	}
	return r.h.Intern(r.h.Tuple(items...))
}

func (r rig) apply(name string, args ...any) (v val, err error) {
	c := Call{Worker: r.Worker, Heap: r.h, Stream: new(Stream)}
	for i, arg := range args {
		c.Args[i] = r.value(arg)
	}
	err = value.Catch(func() { v = c.Apply(name, operators[name]) })
	return v, err
}

// text returns the result of an operator in TLA+ syntax, or its error.
func (r rig) text(name string, args ...any) string {
	v, err := r.apply(name, args...)
	if err != nil {
		return err.Error()
	}
	return r.h.Format(v)
}

func (r rig) options(format string, open ...any) val {
	return r.h.Intern(Record(r.h, "format", format, "charset", "UTF-8", "openOptions", r.value(open)))
}

func (r rig) put(path, content string) {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		r.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(content), 0o666); err != nil {
		r.Fatal(err)
	}
}

// content returns "absent" for a file that does not exist.
func content(path string) string {
	data, err := os.ReadFile(path)
	if err != nil {
		return "absent"
	}
	return string(data)
}

func classOf(err error) value.Class {
	if e, ok := err.(*value.Error); ok {
		return e.Class
	}
	return 255
}
