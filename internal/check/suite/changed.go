package suite

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
)

// Changes tells which files differ from those of a revision, in the git repositories
// that they are in. The zero value but for Since is ready to use.
type Changes struct {
	Since string

	tops  map[string]string   // by directory; empty if it is in no repository
	repos map[string][]string // the changed files in order, by repository

	unchanged map[string]bool // the tracked files that equal the revision, by absolute path
}

// Source is a changed source that a program in the repository may be made of, or "".
// Everything may come out otherwise then.
func (c *Changes) Source(ctx context.Context, files []string) (string, error) {
	for _, file := range files {
		top, _, err := c.place(ctx, file)
		if err != nil {
			return "", err
		}
		if i := slices.IndexFunc(c.repos[top], isSource); i >= 0 {
			return c.repos[top][i], nil
		}
	}
	return "", nil
}

// isSource reports whether a program may be made of a file: Go's and the assembler's
// sources but tests, and what names modules.
func isSource(file string) bool {
	switch path.Base(file) {
	case "go.mod", "go.sum", "go.work":
		return true
	}
	switch path.Ext(file) {
	case ".go":
		return !strings.HasSuffix(file, "_test.go")
	case ".s", ".c", ".h":
		return true
	}
	return false
}

// Changed reports whether a file may differ: it does, git does not track it, or
// the same is true of a symbolic link in the repository that leads to it.
func (c *Changes) Changed(ctx context.Context, file string) (bool, error) {
	top, name, err := c.place(ctx, file)
	if err != nil || top == "" {
		return true, err
	}
	_, links := filetree.Resolve(file)
	for _, link := range links {
		if rel, err := filepath.Rel(top, link); err == nil && filepath.IsLocal(rel) && !c.unchanged[link] {
			return true, nil
		}
	}
	return !c.unchanged[filepath.Join(top, name)], nil
}

// place is the repository of a file, and its name there.
func (c *Changes) place(ctx context.Context, file string) (top, name string, err error) {
	if builtin.Is(file) {
		return "", "", nil
	}
	whole, err := filepath.EvalSymlinks(filetree.RealPath(file))
	if file == "" || err != nil {
		return "", "", nil // it comes with the program, or from a pipe
	}
	if c.tops == nil {
		c.unchanged = map[string]bool{}
		c.tops, c.repos = map[string]string{}, map[string][]string{}
	}
	dir := filepath.Dir(whole)
	top, known := c.tops[dir]
	if !known {
		if top, err = c.look(ctx, dir); err != nil {
			return "", "", err
		}
		c.tops[dir] = top
	}
	if top == "" {
		return "", "", nil
	}
	name, err = filepath.Rel(top, whole)
	return top, filepath.ToSlash(name), err
}

// look finds the repository of a directory, and what has changed in it.
func (c *Changes) look(ctx context.Context, dir string) (top string, err error) {
	text, err := git(ctx, dir, "rev-parse", "--show-toplevel")
	var missing *exec.Error
	switch {
	case errors.As(err, &missing):
		return "", fmt.Errorf("cannot run git to find the changed files: %w", missing.Err)
	case err != nil:
		return "", nil // no repository
	}
	top = strings.TrimSpace(text)
	if _, known := c.repos[top]; known {
		return top, nil
	}
	revision, err := git(ctx, top, "rev-parse", "--verify", "--quiet", "--end-of-options", c.Since+"^{commit}")
	if err != nil {
		return "", fmt.Errorf("the Git revision %s was not found in %s; if the clone is shallow, fetch more history", c.Since, top)
	}
	differ, err := git(ctx, top, "diff", "--name-only", "--no-renames", "-z", strings.TrimSpace(revision), "--")
	if err != nil {
		return "", err
	}
	added, err := git(ctx, top, "ls-files", "--others", "--exclude-standard", "-z")
	if err != nil {
		return "", err
	}
	c.repos[top] = slices.Sorted(strings.FieldsFuncSeq(differ+added, func(r rune) bool { return r == 0 }))
	tracked, err := git(ctx, top, "ls-files", "-z")
	if err != nil {
		return "", err
	}
	for name := range strings.SplitSeq(tracked, "\x00") {
		_, differs := slices.BinarySearch(c.repos[top], name)
		c.unchanged[filepath.Join(top, name)] = !differs
	}
	return top, nil
}

// git is what git says in a directory.
func git(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = dir
	var said bytes.Buffer
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil && said.Len() > 0 {
		err = fmt.Errorf("git %s: %s", args[0], strings.TrimSpace(said.String()))
	}
	return string(out), err
}
