package cireport

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
)

// RepositoryPath returns file relative to the repository root, with forward
// slashes. The root is the first of these that contains the file: the repository
// of the working directory, that of the file, GITHUB_WORKSPACE, and the working
// directory. The result is empty if none does. A built-in file keeps its path.
func RepositoryPath(file string) string {
	if file == "" || builtin.Is(file) {
		return file
	}
	wd, real := filetree.RealPath("."), filetree.RealPath(file)
	link := filepath.Join(filetree.RealPath(filepath.Dir(file)), filepath.Base(file))
	for _, root := range []string{GitRoot(wd), GitRoot(real), filetree.RealPath(cmp.Or(os.Getenv("GITHUB_WORKSPACE"), wd)), wd} {
		for _, path := range []string{real, link} {
			if rel, err := filepath.Rel(root, path); err == nil && filepath.IsLocal(rel) {
				return filepath.ToSlash(rel)
			}
		}
	}
	return ""
}

// GitRoot returns the root of the working tree that contains path, or "".
func GitRoot(path string) string {
	for ; path != filepath.Dir(path); path = filepath.Dir(path) {
		if _, err := os.Stat(filepath.Join(path, ".git")); err == nil {
			return path
		}
	}
	return ""
}

// WorkflowFile returns the repository path of the running workflow, or "".
func WorkflowFile() string {
	ref, _, _ := strings.Cut(os.Getenv("GITHUB_WORKFLOW_REF"), "@") // OWNER/REPOSITORY/PATH@REF
	if parts := strings.SplitN(ref, "/", 3); len(parts) == 3 {
		return parts[2]
	}
	return ""
}
