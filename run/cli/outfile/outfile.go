// Package outfile checks and writes the output files of a command.
package outfile

import (
	"io"

	"mc/internal/base/fileguard"
)

// Write replaces a file atomically where the system allows it, and follows symbolic links.
func Write(file string, write func(io.Writer) error) error { return fileguard.Write(file, write) }

// Writable returns the error that Write would return on opening the file. It changes nothing.
func Writable(file string) error { return fileguard.Writable(file) }

// Remove removes a regular file, or the regular file that a symbolic link leads to.
func Remove(file string) (removed bool, err error) { return fileguard.Remove(file) }

// Append adds text to a file, which it creates if necessary.
func Append(file string, text []byte) error { return fileguard.Append(file, text) }
