package registry

// This file joins a program's data files, such as the modes and the known bugs, to its models.

import (
	"compress/gzip"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"mc/internal/base/bounded"
)

// MaxUnpacked is the size limit of a data file or cached result after decompression.
const MaxUnpacked = 64 * bounded.MiB

// WithFiles calls [Entry.WithFiles] for every model of a program.
func WithFiles(models Models, files fs.FS) (joined Models) {
	for _, e := range models {
		joined = append(joined, e.WithFiles(files))
	}
	return joined
}

// Describes reports whether data about the named model applies to e, which is that model or a renamed copy of it.
// Such a copy must not inherit a theorem or a recorded pass.
func Describes(name string, e *Entry) bool {
	// Only a model with versions has modes and known bugs. The profile of another model may cost a build.
	return name == e.Name() || name != "" && e.Variants().Key() != "" && name == e.Profile(nil).Model
}

// ModelFor returns the name of the model to which a program applies data about the named one.
// That is the same name, unless the program has only a renamed copy.
func ModelFor(models Models, name string) string {
	i := slices.IndexFunc(models, func(e *Entry) bool { return Describes(name, e) })
	if i < 0 || slices.Contains(models.Names(), name) {
		return name
	}
	return models[i].Name()
}

// ReadData reads one of the files, which may be nil. A large file may exist only as NAME.gz.
func ReadData(files fs.FS, name string) ([]byte, error) {
	if files == nil {
		return nil, fs.ErrNotExist
	}
	data, err := fs.ReadFile(files, name)
	if !errors.Is(err, fs.ErrNotExist) {
		return data, err
	}
	packed, missing := files.Open(name + ".gz")
	if missing != nil {
		return nil, err
	}
	defer func() { _ = packed.Close() }() // The file is only read.
	zip, err := gzip.NewReader(packed)
	if err != nil {
		return nil, fmt.Errorf("%s.gz: %w", name, err)
	}
	return bounded.ReadAll(zip, MaxUnpacked)
}

// DecodeData reads an optional file and decodes it into a value. A missing file leaves the value unchanged.
func DecodeData(files fs.FS, name string, decode func(data []byte, into any) error, into any) error {
	data, err := ReadData(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return decode(data, into)
}
