package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// fileFence opens a block that names a file, as in "```tla Seats.tla". Markdown renderers ignore the name.
var fileFence = regexp.MustCompile("^```(\\w+) ([\\w/]+\\.\\w+)\n$")

// fileBlock is a block that creates a file for the commands of its page. A diff block edits the file instead.
type fileBlock struct {
	name          string
	diff          bool
	before, after string
}

// read takes the next line of a page, and returns the block that is open after it.
func (b *fileBlock) read(t *testing.T, line, dir string) *fileBlock {
	switch m := fileFence.FindStringSubmatch(line); {
	case m != nil:
		return &fileBlock{name: filepath.Join(dir, m[2]), diff: m[1] == "diff"}
	case b == nil:
	case line == "```\n":
		b.write(t)
		return nil
	case !b.diff:
		b.after += line
	case line[0] == '+':
		b.after += line[1:]
	case line[0] == '-':
		b.before += line[1:]
	default:
		context := strings.TrimPrefix(line, " ")
		b.before, b.after = b.before+context, b.after+context
	}
	return b
}

func (b *fileBlock) write(t *testing.T) {
	text := b.after
	if b.diff {
		old := contents(b.name)
		if n := strings.Count(old, b.before); n != 1 {
			t.Fatalf("%s has these lines %d times:\n%s", filepath.Base(b.name), n, b.before)
		}
		text = strings.Replace(old, b.before, b.after, 1)
	}
	if err := os.MkdirAll(filepath.Dir(b.name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(b.name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
