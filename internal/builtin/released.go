package builtin

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/textenc"
)

// releasedDir keeps the embedded files that have changed since a release, so that the
// traces of that release still replay. Release R had released/R/NAME as NAME.
const releasedDir = "released"

// Recorded takes the SHA-256 digests that a trace records for its files, by path. It returns
// a function that converts the path of an embedded file to that of the release with those
// digests. The function changes no path if the current files match, or if no release does.
func Recorded(digests map[string]string) func(path string) string {
	for _, dir := range append([]string{""}, releases()...) {
		convert := func(path string) string { return within(dir, path) }
		matches := true
		for path, digest := range digests {
			matches = matches && (!Is(path) || digestOf(convert(path)) == digest)
		}
		if matches {
			return convert
		}
	}
	return func(path string) string { return path }
}

// Earlier returns the path of an embedded file in an earlier release, if it had one of the digests there.
func Earlier(path string, digests []string) (earlier string, ok bool) {
	for _, dir := range releases() {
		if earlier = within(dir, path); Is(path) && slices.Contains(digests, digestOf(earlier)) {
			return earlier, true
		}
	}
	return "", false
}

// releases returns the directory of each earlier release, with a final slash.
func releases() (dirs []string) {
	if files := mounted.Load(); files != nil {
		entries, _ := fs.ReadDir(*files, releasedDir) // A program need not keep any.
		for _, release := range entries {
			dirs = append(dirs, releasedDir+"/"+release.Name()+"/")
		}
	}
	return dirs
}

// within moves the path of an embedded file below dir, and leaves any other path unchanged.
func within(dir, path string) string {
	if name, embedded := strings.CutPrefix(filepath.ToSlash(path), prefix); embedded {
		return Path(dir + name)
	}
	return path
}

// digestOf returns the digest of the text of an embedded file, or "" if there is no such file.
func digestOf(path string) string {
	f, err := Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	data, err := io.ReadAll(f)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(textenc.Decode(data))))
}

// Release reports whether path refers to a file of an earlier release. If so, it returns
// the name of the release and the path of the current file.
func Release(path string) (release, current string, ok bool) {
	rest, ok := strings.CutPrefix(filepath.ToSlash(path), Path(releasedDir+"/"))
	release, name, _ := strings.Cut(rest, "/")
	return release, Path(name), ok
}
