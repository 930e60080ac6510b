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

	"mc/internal/base/fileguard"
	"mc/internal/base/ownfile"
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
func WriteFile(ctx context.Context, e *testgen.Export, file string) error {
	replaces := ownfile.Test.Matches(file)
	return fileguard.Write(file, func(out io.Writer) error { return cmp.Or(WriteLines(ctx, e, out), checkFinished(e, replaces)) })
}

// WriteDirectory writes a file for each test. It removes the earlier tests, which a driver would otherwise still run.
func WriteDirectory(ctx context.Context, e *testgen.Export, dir string) error {
	path := func(number int) string { return filepath.Join(dir, fmt.Sprintf("test-%06d.itf.json", number)) }
	series, err := ownfile.Test.NewSeries(path)
	if err != nil {
		return err
	}
	defer series.Discard()
	err = e.Emit(ctx, func(test []byte) error {
		file := path(e.Tests + 1)
		if info, err := os.Lstat(file); err == nil && !info.Mode().IsRegular() {
			return fmt.Errorf("%s is not a regular file; remove it, or choose another directory", file)
		}
		return series.Write(file, func(out io.Writer) error {
			_, err := out.Write(test)
			return err
		})
	})
	if err = cmp.Or(err, checkFinished(e, series.Replaces)); err != nil {
		return err
	}
	return series.Commit()
}

// checkFinished keeps an export that was cut short from replacing earlier tests.
func checkFinished(e *testgen.Export, replaces bool) error {
	if replaces && e.CutShort() {
		return ErrKeptEarlier
	}
	return nil
}
