package fileguard

// This file finds the places in which a written file can later run as a program.

import (
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// LauncherMarker is the file that identifies the bin directory of a launcher.
const LauncherMarker = "mc-launcher.txt"

// maxLinks limits the symbolic links in one path.
const maxLinks = 255

// CodePlace describes a path at which written text could later run as a program: an
// executable file, or a file in a launcher, in .git or below a dotfile of the home directory.
// It returns "" for any other path. The file and its directories need not exist.
func CodePlace(path string) string {
	working, _ := os.Getwd()
	steps := resolve(working, path)
	if steps == nil {
		return "a path with too many symbolic links"
	}
	if isExecutable(steps[len(steps)-1]) {
		return "an executable file"
	}
	z := newZones(working)
	for _, step := range slices.Backward(steps) {
		if place := z.around(step); place != "" {
			return place
		}
	}
	return ""
}

// resolve follows a path as the system would after creating its missing directories. It
// returns the real location of each symbolic link and missing directory on the way, and
// finally that of the file. It returns nil if the links form a cycle.
func resolve(dir, path string) (steps []string) {
	if runtime.GOOS == "windows" { // Windows removes ".." before it follows links.
		if full, err := filepath.Abs(path); err == nil {
			path = full
		}
	}
	var at string
	var rest []string
	enter := func(path string) {
		if volume := filepath.VolumeName(path); filepath.IsAbs(path) {
			at, path = volume+string(filepath.Separator), path[len(volume):]
		}
		rest = append(strings.Split(filepath.ToSlash(path), "/"), rest...)
	}
	if enter(path); !filepath.IsAbs(path) {
		if at, _ = filepath.EvalSymlinks(dir); at == "" {
			at = dir
		}
	}
	for links := 0; len(rest) > 0; {
		next := filepath.Join(at, rest[0])
		rest = rest[1:]
		target, err := os.Readlink(next)
		if err == nil || os.IsNotExist(err) {
			steps = append(steps, next)
		}
		if err != nil {
			at = next
		} else if links++; links > maxLinks {
			return nil
		} else {
			enter(target)
		}
	}
	return append(steps, at)
}

// realPath returns the location of an absolute path without symbolic links, or "".
func realPath(path string) string {
	if steps := resolve("", path); steps != nil {
		return steps[len(steps)-1]
	}
	return ""
}

func isExecutable(path string) bool {
	if runtime.GOOS == "windows" { // The name alone makes a file executable.
		extension := strings.ToLower(filepath.Ext(strings.TrimRight(path, ". ")))
		return slices.Contains([]string{".exe", ".com", ".bat", ".cmd", ".ps1", ".dll", ".vbs"}, extension)
	}
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0
}

// zones holds the protected files that a path does not reveal by its names.
type zones struct {
	working string
	home    os.FileInfo
	aliases []alias
}

// An alias is the file behind a protected name, which may be a symbolic or hard link.
type alias struct {
	path  string      // the real location
	info  os.FileInfo // nil if the file does not exist
	place string
}

func newZones(working string) *zones {
	z := &zones{working: realPath(working)}
	home, err := os.UserHomeDir()
	if err != nil {
		if account, err := user.Current(); err == nil {
			home = account.HomeDir
		}
	}
	home, _ = filepath.Abs(home)
	z.home, _ = os.Stat(home)
	entries, _ := os.ReadDir(home) // The names in a path are checked even if this fails.
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), ".") {
			z.addAlias(filepath.Join(home, entry.Name()), inDotfile(entry.Name()))
		}
	}
	for _, dir := range lineage(z.working) {
		z.addAlias(filepath.Join(dir, ".git"), inGit)
	}
	return z
}

func (z *zones) addAlias(name, place string) {
	// A name that is linked to a device, such as a history file to /dev/null, protects nothing.
	if info, err := os.Stat(name); err != nil || info.IsDir() || info.Mode().IsRegular() {
		z.aliases = append(z.aliases, alias{realPath(name), info, place})
	}
}

const (
	inGit      = "part of a .git directory"
	inLauncher = "part of a launcher directory"
)

func inDotfile(name string) string {
	return fmt.Sprintf("part of the dotfile %s in the home directory", name)
}

// around describes the protected file or directory that is or contains a real location.
func (z *zones) around(location string) string {
	for _, path := range lineage(location) {
		name := filepath.Base(path)
		info, _ := os.Lstat(path)
		parent, _ := os.Stat(filepath.Dir(path))
		switch {
		case strings.EqualFold(strings.TrimRight(name, ". "), ".git"):
			return inGit
		case strings.HasPrefix(name, ".") && os.SameFile(parent, z.home):
			return inDotfile(name)
		case strings.EqualFold(name, LauncherMarker) || hasMarker(path):
			return inLauncher
		case hasMarker(filepath.Join(path, "bin")) && !slices.Contains(lineage(z.working), path):
			return inLauncher // A project or home directory that holds a launcher stays writable outside bin.
		}
		for _, a := range z.aliases {
			if path == a.path || os.SameFile(info, a.info) {
				return a.place
			}
		}
	}
	return ""
}

func hasMarker(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, LauncherMarker))
	return err == nil
}

// lineage returns a clean path and the directories above it.
func lineage(path string) []string {
	paths := []string{path}
	for ; path != filepath.Dir(path); path = filepath.Dir(path) {
		paths = append(paths, filepath.Dir(path))
	}
	return paths
}
