// Package testfiles writes exported tests to a stream, a file or a directory.
package testfiles

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
	"mc/internal/cli/outfile"
	"mc/internal/testgen"
)

// ErrKeptEarlier reports that an export that was cut short did not replace earlier tests.
var ErrKeptEarlier = errors.New("the earlier tests are unchanged")

// WriteLines writes one test on each line.
func WriteLines(ctx context.Context, e *testgen.Export, out io.Writer) error {
	buffer := bufio.NewWriterSize(out, 1<<16)
	err := e.Emit(ctx, func(test []byte) error {
		_, err := buffer.Write(test)
		return err
	})
	return cmp.Or(err, buffer.Flush())
}

// WriteFile is WriteLines for a file.
func WriteFile(ctx context.Context, e *testgen.Export, files *outfile.Writer, file string) error {
	replaces := !outfile.IsStream(file) && ownfile.Test.Matches(file)
	return files.Write(file, func(out io.Writer) error { return cmp.Or(WriteLines(ctx, e, out), checkFinished(e, replaces)) })
}

// WriteDirectory writes a numbered file for each test. It removes the other numbered tests, which
// a driver would otherwise still run, and returns their names.
func WriteDirectory(ctx context.Context, e *testgen.Export, dir string) (removed []string, err error) {
	path := func(number int) string { return testFile(dir, fmt.Sprintf("%06d", number)) }
	series, err := fileguard.NewSeries(ownfile.Test, path)
	if err != nil {
		return nil, err
	}
	defer series.Discard()
	err = e.Emit(ctx, func(test []byte) error {
		file := path(e.Tests + 1)
		if err := checkRegular(file); err != nil {
			return err
		}
		return series.Write(file, func(out io.Writer) error {
			_, err := out.Write(test)
			return err
		})
	})
	if err = cmp.Or(err, checkFinished(e, series.Replaces)); err != nil {
		return nil, err
	}
	if err := series.Commit(); err != nil {
		return nil, err
	}
	return series.Earlier(), nil
}

// WriteTraceTest adds the test of a trace to a directory, in a file that is named after the trace.
// It returns the name of that file if the file held a different test.
func WriteTraceTest(ctx context.Context, e *testgen.Export, dir, trace string) (replaced string, err error) {
	file := testFile(dir, nameOf(trace))
	if err := cmp.Or(os.MkdirAll(dir, 0o777), checkRegular(file)); err != nil {
		return "", err
	}
	files := fileguard.Set{Kind: ownfile.Test}
	defer files.Discard()
	exists := ownfile.Test.Matches(file)
	err = e.Emit(ctx, func(test []byte) error {
		if exists && !ownfile.HasText(file, test) {
			replaced = file
		}
		return files.WriteBytes(file, test)
	})
	if err = cmp.Or(err, checkFinished(e, exists)); err != nil {
		return "", err
	}
	if err := files.Commit(); err != nil {
		return "", err
	}
	return replaced, nil
}

func testFile(dir, name string) string { return filepath.Join(dir, "test-"+name+".itf.json") }

// nameOf returns the name for the test of a trace. It includes the directories on the way
// from the working directory, because mc gives all traces of one spec the same file name.
func nameOf(trace string) string {
	if trace == "-" {
		return "stdin"
	}
	if here, err := os.Getwd(); err == nil && filepath.IsAbs(trace) {
		relative, _ := filepath.Rel(here, trace) // A file on another volume has no relative path.
		trace = cmp.Or(relative, trace)
	}
	trace = strings.TrimSuffix(strings.TrimSuffix(filepath.Clean(trace), ".json"), ".itf")
	parts := strings.FieldsFunc(trace, func(r rune) bool { return strings.ContainsRune(`/\:`, r) })
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == ".." }), "-")
}

func checkRegular(file string) error {
	if info, err := os.Lstat(file); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is not a regular file; remove it, or choose another directory", file)
	}
	return nil
}

// checkFinished keeps an export that was cut short from replacing earlier tests.
func checkFinished(e *testgen.Export, replaces bool) error {
	if replaces && e.CutShort() {
		return ErrKeptEarlier
	}
	return nil
}
