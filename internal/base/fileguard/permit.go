package fileguard

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/ownfile"
)

// Change describes what a command is about to do to a file.
// The zero value replaces a file that the user named as an output.
type Change struct {
	// Kind is set if mc chose the name of the file, or removes the file. The file must then be of this kind.
	Kind *ownfile.Kind
	// Content is the new content, or nil if it is not known yet.
	Content []byte

	removes bool
	isOwn   bool // the same Author has written the file, which was not the user's source text
	edits   bool // the purpose of the command is to edit the user's file
}

// Permit decides whether mc may replace or remove a file. Every function of this package that
// changes a file calls it. It returns a *ConflictError, a *ForeignError, a *SourceError or nil.
func Permit(file string, c Change) error {
	if err := Check(file); err != nil {
		return err
	}
	info, err := os.Stat(file)
	switch {
	case err != nil, !info.Mode().IsRegular(), info.Size() == 0 && !c.removes: // There is no content to lose.
		return nil
	case c.edits, c.isOwn, IsStream(file):
		return nil
	case c.Kind == nil && !isUsersSource(file, info):
		return nil
	case c.Kind != nil && c.Kind.Matches(file):
		return nil
	case c.Content != nil && ownfile.HasText(file, c.Content):
		return nil
	case c.Kind != nil:
		return &ForeignError{file, c.Kind}
	}
	return &SourceError{file}
}

// ForeignError reports a user's file that has the name that mc chose for an output.
type ForeignError struct {
	File string
	Kind *ownfile.Kind
}

func (e *ForeignError) Error() string {
	return fmt.Sprintf("%s is not %s that mc wrote; move it, or choose another directory", e.File, e.Kind)
}

// SourceError reports an output that would replace the user's source text.
type SourceError struct{ File string }

func (e *SourceError) Error() string {
	return fmt.Sprintf("the output would replace %s, which is a source file or an output whose edits mc cannot rule out; "+
		"choose another output path, or delete the file first", e.File)
}

// sourceNames lists the extensions, and the names without an extension, of files that people write.
var sourceNames = strings.Fields(`.tla .cfg .yaml .yml .qnt .go .mod .java .scala .kt .py .rs .c .h .cc .cpp .cs .js .ts .rb .sh
	.properties .conf .ini .toml .tf .tfvars .gradle makefile dockerfile`)

// documentNames lists the usual documents of a project, without the extensions .md and .txt, which outputs also have.
var documentNames = strings.Fields(`readme license notice changelog contributing`)

// isSource reports whether a file, or the target of a link, has the name of a source file.
func isSource(file string) bool {
	target, _ := filepath.EvalSymlinks(file) // After an error, the name alone decides.
	return slices.ContainsFunc([]string{file, target}, func(name string) bool {
		name = strings.ToLower(filepath.Base(name))
		isDocument := slices.Contains(documentNames, strings.TrimSuffix(strings.TrimSuffix(name, ".md"), ".txt"))
		return isDocument || slices.Contains(sourceNames, filepath.Ext(name)) || slices.Contains(sourceNames, name)
	})
}

// isUsersSource reports whether a file is source text that mc did not write.
func isUsersSource(file string, info fs.FileInfo) bool {
	return isSource(file) && !wasWritten(info) && !ownfile.Output.Matches(file)
}
