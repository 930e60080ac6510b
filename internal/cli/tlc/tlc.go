// Package tlc gives mc the command lines, output and exit codes of TLC and its companion tools.
//
// The package checks nothing itself. It translates TLC's options into a request for
// package check, and translates the result into the messages that TLC's clients parse.
// An option that could change a result is either honored or refused by name.
package tlc

import (
	"context"
	"io"

	"mc/internal/check/suite"
	"mc/internal/cli/outfile"
	"mc/internal/tla/pluscal/pcaltrans"
)

// Host is what the tools need from the program that runs them.
type Host struct {
	Suite   suite.Suite
	Version string
	Out     io.Writer
	Files   outfile.Writer // writes the files that options name

	JVMOptions []string // such as -Dname=value
	ClassPath  []string

	// FindConfig returns the path of the configuration that the user named for a module.
	FindConfig func(given, module string) string
}

// Checker is the Java class of TLC.
const Checker = "tlc2.TLC"

// Tools maps Java classes to their replacements, which return an exit code.
var Tools = map[string]func(ctx context.Context, h Host, args []string) int{
	Checker:         runChecker,
	"tla2sany.SANY": runParser,
	"pcal.trans":    func(_ context.Context, h Host, args []string) int { return pcaltrans.Main(args, h.Out) },
}

// TLC's exit codes, apart from those of package verdict, which are the same.
const (
	exitUsage  = 1
	exitSystem = 153
	exitOther  = 255

	exitInterrupted = 130 // Clients recognize an interrupted run by its missing last message.
)
