// Package ownfile recognizes the files that mc wrote by their content.
//
// A file's name says nothing about its author. Package fileguard therefore asks this
// package before it removes a file, or replaces one that may be the user's.
package ownfile

import (
	"bytes"
	"compress/gzip"
	"io"
	"mc/internal/base/textenc"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Kind is a kind of file that mc writes.
type Kind struct {
	name    string
	limit   int64 // the number of bytes that matches needs
	matches func(start []byte) bool
}

// String returns the name of the kind, with its article.
func (k Kind) String() string { return k.name }

// The kinds include the files of earlier releases.
var (
	Trace      = &Kind{"a trace", 1 << 20, isPlainTrace}
	Test       = &Kind{"a test", 512, isTest}
	Script     = &Kind{"a script", 64, startsWith(`; mc prove: `)} // in SMT-LIB
	CacheEntry = &Kind{"a cache entry", 256, startsWith(`\{"key":"[^"]*","sum":"[0-9a-f]*","body":`)}
	MatrixPage = &Kind{"a page", 4096, anyOf(isTrace, startsWith(pageTitled(`.* · mc`)))}

	// Sealed is a text that has not been edited since [Seal] returned it.
	Sealed = &Kind{"an unedited file", maxSealed, isUnedited}
	// Slide is a result of [SealSlide] that has been neither edited nor renamed.
	Slide = &Kind{"an unedited slide", maxSealed, isUnedited}
	// Output is what another output may replace even if it has the name of a source file.
	Output = &Kind{"an output", maxSealed, anyOf(isUnedited, isPlainTrace, isTest, isReport)}
)

const maxSealed = 16 << 20

// SiteFile returns the kind of the files of an exported explorer with the given start page.
// Earlier releases wrote no checksums, so the start page vouches for the other files of their exports.
func SiteFile(startPage string) *Kind {
	isStartPage := startsWith(pageTitled(`mc explore`))
	earlier := Kind{limit: maxSealed, matches: func(page []byte) bool {
		_, sum := unseal(page)
		return sum == "" && isStartPage(page)
	}}
	if earlier.Matches(startPage) {
		return &Kind{Sealed.name, 0, func([]byte) bool { return true }}
	}
	return &Kind{Sealed.name, maxSealed, anyOf(isUnedited, isCompressedWebAssembly)}
}

func isCompressedWebAssembly(content []byte) bool {
	r, err := gzip.NewReader(bytes.NewReader(content))
	if err != nil {
		return false
	}
	start, err := io.ReadAll(io.LimitReader(r, 8))
	return err == nil && IsWebAssembly(start)
}

// IsWebAssembly reports whether content starts like a WebAssembly module.
func IsWebAssembly(content []byte) bool {
	return bytes.HasPrefix(content, []byte("\x00asm\x01\x00\x00\x00"))
}

func pageTitled(title string) string {
	return `<!doctype html>\s*<html[^>]*>\s*<head>\s*(<meta [^>]*>\s*)*<title>` + title + `</title>`
}

func anyOf(tests ...func([]byte) bool) func([]byte) bool {
	return func(start []byte) bool {
		return slices.ContainsFunc(tests, func(matches func([]byte) bool) bool { return matches(start) })
	}
}

var (
	isTest   = startsWith(`\{\s*"#meta":\s*\{[^{}]*"mc\.test":`)
	isReport = startsWith(`\{\s*"schema":\s*"mc[.-]`)
)

func isPlainTrace(start []byte) bool { return isTrace(start) && !hasNotes(start) }

// isTrace has a pattern for each format of package render, except for a script, which is source text.
var isTrace = startsWith(
	`\{\s*"schema":\s*"mc\.trace/`,
	`\{\s*"#meta":\s*\{(\s*"[\w-]+":\s*"(\\.|[^"\\])*",)*\s*"mc\.(trace|file)":`,
	`<!doctype html>\s*<html[^>]*>\s*<head>\s*(<meta [^>]*>\s*)*<meta name="generator" content="mc `,
	`<svg xmlns="http://www\.w3\.org/2000/svg" class="mc" `,
	`strict digraph trace \{\s*// Node definitions\.`,
	`sequenceDiagram\n(    participant p\d+ as .*\n)+    (p\d+\S+|Note over p[\d,p]+:) (1\.|violated:|reachable:) `,
	`@startuml\n(participant ".*" as p\d+\n)+(p\d+ \S+ p\d+|note over p[\d, p]+) : (1\.|violated:|reachable:) `,
	`# Driver script for brokers/cluster`,
	`\S.*: (\S.* (violated|reached|found|failure)|one trace of \d+ steps?)\n(\S.*\n)*This trace comes from `,
	`[A-Z-]+(  .+)?\n(  .*\n|\n)*  This trace comes from `,
	`(VIOLATED|REACHABLE)  \S+\n(  .*\n|\n)*  .*, model \S+`,
	`## .*\n\n(\*\*[a-z-]+\*\* `+"`.+`"+` · |.*This trace comes from )`,
)

// hasNotes reports whether text follows the last line of a trace in text or Markdown.
var hasNotes = startsWith(`[^<{](.*\n)+Replay: .*\n(  .*\n)*\n*\S`)

// startsWith returns a function that reports whether text starts with one of the patterns.
// A checkout may have added a byte order mark or carriage returns.
func startsWith(patterns ...string) func(text []byte) bool {
	compiled := sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`\A(` + strings.Join(patterns, "|") + `)`)
	})
	return func(text []byte) bool { return compiled().MatchString(textenc.Decode(text)) }
}

// Matches reports whether file is a regular file of this kind.
func (k Kind) Matches(file string) bool {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	start, err := io.ReadAll(io.LimitReader(f, k.limit))
	isCopy := k.name == Slide.name && !bytes.Contains(start, []byte(nameComment(file)))
	return err == nil && k.matches(start) && !isCopy
}
