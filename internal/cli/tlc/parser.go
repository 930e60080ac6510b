package tlc

// This file stands in for SANY, the parser of the TLA+ tools.

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/program"
	"mc/internal/base/sourcefs"
	"mc/internal/tla"
	"mc/model/transition"
)

// exitSemantic is SANY's exit code for a semantic error under -error-codes. Without that option it is 0.
const exitSemantic = 4

func runParser(_ context.Context, h Host, args []string) (exit int) {
	p := &printer{out: h.Out}
	var jvm jvmOptions
	modules, errorCodes, err := parserArguments(args)
	if err = errors.Join(err, jvm.parse(h)); err != nil {
		p.errorf(codeGeneral, "%v", err)
		return exitOther
	}
	for _, module := range modules {
		p.line(fmt.Sprintf("\n****** SANY2 Version 2.2 of %s %s\n", program.Name(), h.Version))
		var warnings []string
		files, err := tla.Parse(module, tla.Options{Library: jvm.searchPath(module), Warn: func(text string) { warnings = append(warnings, text) }})
		semantic := printParserResult(p, module, files, err)
		switch {
		case err == nil:
			printParserWarnings(p, warnings)
		case !semantic:
			return exitOther
		case errorCodes:
			return exitSemantic
		}
	}
	return 0
}

func parserArguments(args []string) (modules []string, errorCodes bool, err error) {
	for i := 0; i < len(args); i++ {
		switch arg := strings.ToLower(args[i]); {
		case arg == "-error-codes":
			errorCodes = true
		case arg == "-suppressmessages":
			i++
		case arg == "-g" || arg == "-stat":
		case strings.HasPrefix(arg, "-"):
			return nil, false, fmt.Errorf("mc does not support the option %s of SANY; remove it", args[i])
		default:
			modules = append(modules, withExtension(args[i], ".tla"))
		}
	}
	if modules == nil {
		err = errors.New("the command names no TLA+ module")
	}
	return modules, errorCodes, err
}

func moduleName(file string) string {
	return strings.TrimSuffix(sourcefs.Base(file), sourcefs.Ext(file))
}

// printParserResult prints the files and the error in the form from which editors take their
// diagnostics. It reports whether SANY would find the error after it has read all modules.
func printParserResult(p *printer, root string, files []string, err error) (semantic bool) {
	e, _ := errors.AsType[*tla.Error](err)
	details, _ := errors.AsType[*transition.SourceError](err)
	if details != nil && details.Range.File != "" { // An editor assigns an error to the last file.
		files = append(slices.DeleteFunc(files, func(f string) bool { return f == details.Range.File }), details.Range.File)
	}
	for _, file := range files {
		p.line("Parsing file " + sourcefs.Abs(file))
	}
	if err == nil {
		for _, file := range slices.Backward(files) {
			p.line("Semantic processing of module " + moduleName(file))
		}
		return false
	}
	if details == nil || details.Range.Line == 0 {
		p.line(fmt.Sprintf("Fatal errors while parsing TLA+ spec in file %s\n\n%v", root, err))
		return false
	}
	at, text := details.Range, strings.Join(append([]string{details.Message}, details.Notes...), "\n")
	if e.Kind != tla.SemanticError {
		p.line(fmt.Sprintf("***Parse Error***\n%s\nEncountered at line %d, column %d in module %s\n\nResidual stack trace follows:\n", text, at.Line, at.Column, at.Module))
		p.line(fmt.Sprintf("Fatal errors while parsing TLA+ spec in file %s\n\n*** Abort messages: 1\n\nCould not parse module %s from file %s", root, at.Module, at.File))
		return false
	}
	all := slices.DeleteFunc(append([]*transition.SourceError{details}, details.More...), func(e *transition.SourceError) bool { return e.Range.Line == 0 })
	for len(all) > 0 { // An editor assigns errors to the module that was named last.
		module, count, list := all[0].Range.Module, 0, ""
		for ; len(all) > 0 && all[0].Range.Module == module; all = all[1:] {
			count++
			list += fmt.Sprintf("\n%s\n\n%s\n\n", location(all[0].Range), semanticText(all[0]))
		}
		p.line(fmt.Sprintf("Semantic processing of module %s\nSemantic errors:\n\n*** Errors: %d\n%s", module, count, strings.TrimSuffix(list, "\n")))
	}
	return details.Cause != transition.BadImport
}

// semanticText describes a semantic error. It starts with SANY's line for an undefined name, which scripts search for.
func semanticText(e *transition.SourceError) string {
	lines := append([]string{e.Message}, e.Notes...)
	if e.Cause == transition.UndefinedName {
		lines = slices.Insert(lines, 0, "Unknown operator: `"+e.Name+"'.")
	}
	return strings.Join(lines, "\n")
}

// printParserWarnings converts warnings of the form "FILE:LINE:COLUMN: TEXT".
func printParserWarnings(p *printer, warnings []string) {
	for _, w := range warnings {
		m := regexp.MustCompile(`^(.*?):(\d+):(\d+): (.*)$`).FindStringSubmatch(w)
		if m == nil {
			p.line("*** Warnings: 1\n\n" + w)
			continue
		}
		line, _ := strconv.Atoi(m[2])
		column, _ := strconv.Atoi(m[3])
		at := transition.Range{Module: moduleName(m[1]), Line: line, Column: column, EndLine: line, EndColumn: column}
		p.line(fmt.Sprintf("Semantic processing of module %s\n*** Warnings: 1\n\n%s\n\n%s\n", at.Module, location(at), m[4]))
	}
}
