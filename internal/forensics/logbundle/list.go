package logbundle

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"mc/internal/base/fileguard"
)

// input is a file that is not inside an archive.
type input struct {
	location
	size int64
	open func() (io.ReadCloser, error)
}

func unreadable(at location, err error) input {
	return input{location: at, open: func() (io.ReadCloser, error) { return nil, err }}
}

var (
	errLink        = errors.New("the target of the symbolic link is missing; copy the target instead")
	errSegmentLink = errors.New("the archive has only a link to the segment; extract the archive")
	errSpecial     = errors.New("the path is a device, pipe or socket; save the log to a file")
)

// lister finds each file once, however many paths and links lead to it.
type lister struct {
	ctx     context.Context
	ignores func(name string) bool
	inputs  []input
	seen    map[string]bool // resolved paths
	links   []location
}

func listPaths(ctx context.Context, paths []string, ignores func(string) bool) ([]input, error) {
	l := lister{ctx: ctx, ignores: ignores, seen: map[string]bool{}}
	for _, p := range paths {
		info, err := os.Stat(p)
		if err != nil {
			return nil, err
		}
		at := location{name: filepath.ToSlash(filepath.Clean(p)), path: p}
		if len(paths) == 1 {
			at.name, at.only = filepath.Base(p), true
		}
		if err := l.add(at, resolve(p), info); err != nil {
			return nil, err
		}
	}
	// Links come last, so that a file keeps its own name.
	for i := 0; i < len(l.links); i++ {
		if err := l.follow(l.links[i]); err != nil {
			return nil, err
		}
	}
	return l.inputs, nil
}

func (l *lister) add(at location, resolved string, info fs.FileInfo) error {
	if l.seen[resolved] {
		return nil
	}
	l.seen[resolved] = true
	switch {
	case len(l.inputs) >= MaxFiles:
		return tooManyFiles(at.path)
	case info.IsDir():
		return l.folder(at, resolved)
	case info.Mode()&(fs.ModeDevice|fs.ModeSocket) != 0:
		l.inputs = append(l.inputs, unreadable(at, errSpecial))
	default:
		name := at.path
		l.inputs = append(l.inputs, input{at, info.Size(), func() (io.ReadCloser, error) { return fileguard.Open(name) }})
	}
	return l.ctx.Err()
}

func (l *lister) folder(at location, resolved string) error {
	entries, err := os.ReadDir(at.path)
	if err != nil {
		l.inputs = append(l.inputs, unreadable(at, err))
	}
	for _, e := range entries {
		child := location{name: at.join(e.Name()), path: filepath.Join(at.path, e.Name())}
		if !e.IsDir() && l.ignores(child.name) {
			continue
		}
		if before, ok := strings.CutSuffix(child.path, child.name); ok {
			child.name = child.path[len(before):] // Sharing the bytes halves the memory for names.
		}
		switch info, err := e.Info(); {
		case err != nil:
			l.inputs = append(l.inputs, unreadable(child, err))
		case !info.IsDir() && !info.Mode().IsRegular():
			l.links = append(l.links, child)
		default:
			if err := l.add(child, filepath.Join(resolved, e.Name()), info); err != nil {
				return err
			}
		}
	}
	return l.ctx.Err()
}

// follow adds the target of a link. It does not open a pipe, which could block,
// or follow a link to an enclosing folder, which could hold other bundles.
func (l *lister) follow(at location) error {
	info, err := os.Stat(at.path)
	if errors.Is(err, fs.ErrNotExist) {
		err = errLink
	} else if err == nil && info.Mode()&(fs.ModeDevice|fs.ModeSocket|fs.ModeNamedPipe) != 0 {
		err = errSpecial
	}
	if err != nil {
		if namedLikeLog(at.name) || namedLikeSegment(at.name) {
			l.inputs = append(l.inputs, unreadable(at, err))
		}
		return nil
	}
	target := resolve(at.path)
	if rel, err := filepath.Rel(target, resolve(filepath.Dir(at.path))); err == nil && filepath.IsLocal(rel) {
		return nil
	}
	return l.add(at, target, info)
}

// resolve returns an absolute path without links, as far as that is possible.
func resolve(p string) string {
	if abs, err := filepath.Abs(p); err == nil {
		p = abs
	}
	if target, err := filepath.EvalSymlinks(p); err == nil {
		p = target
	}
	return p
}

func listFS(fsys fs.FS, ignores func(string) bool) ([]input, error) {
	var inputs []input
	err := fs.WalkDir(fsys, ".", func(name string, e fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = e.Info()
		}
		switch at := (location{name: name, path: name}); {
		case err != nil && name == ".":
			return err
		case err != nil:
			inputs = append(inputs, unreadable(at, err))
		case info.Mode().IsRegular() && !ignores(name):
			inputs = append(inputs, input{at, info.Size(), func() (io.ReadCloser, error) { return fsys.Open(name) }})
		}
		return nil
	})
	return inputs, err
}

// join returns the name of a member of a folder or archive.
func (at location) join(member string) string {
	if at.only {
		return member
	}
	return path.Join(at.name, member)
}

// namedLikeSegment reports whether a file has the name of a data segment.
func namedLikeSegment(name string) bool {
	base := path.Base(name)
	return span([]byte(base), digit) == 20 && base[20:] == ".log"
}

// namedLikeLog decides whether a file without readable content counts as missing
// evidence. It excludes data segments, whose names start with a padded offset,
// and hidden files such as an editor's swap file.
func namedLikeLog(name string) bool {
	base := strings.ToLower(path.Base(name))
	if strings.HasPrefix(base, ".") || span([]byte(base), digit) == 20 {
		return false
	}
	return base == "log" || base == "logs" || strings.Contains(base+".", ".log.") ||
		strings.Contains(base, ".log-") || strings.HasSuffix(base, ".gz") || strings.HasSuffix(base, ".tgz")
}
