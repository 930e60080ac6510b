// Package ownfile recognizes the files that mc wrote by their content.
//
// A file's name says nothing about its author. mc therefore removes a file, or replaces
// one whose name the user did not choose, only if this package recognizes it.
package ownfile

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"sync"

	"mc/internal/base/fileguard"
)

// Kind is a kind of file that mc writes.
type Kind struct {
	name    string
	limit   int64 // the number of bytes that matches needs
	matches func(start []byte) bool
}

// The kinds include the files of earlier releases.
var (
	Trace      = Kind{"trace", 1 << 20, func(start []byte) bool { return isTrace(start) && !hasNotes(start) }}
	Test       = Kind{"test", 512, startsWith(`\{\s*"#meta":\s*\{[^{}]*"mc\.test":`)}
	Script     = Kind{"script", 64, startsWith(`; mc prove: `)}
	CacheEntry = Kind{"cache entry", 256, startsWith(`\{"key":"[^"]*","sum":"[0-9a-f]*","body":`)}
)

// isTrace has a pattern for each format of package render.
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
	// Users edit scripts. In an exported one, each step has a comment.
	`name: (\S+-)?run\n(title: ".*\n)?model: \S+\nset:\n(  \w+: ".*"\n)*([a-z#].*\n(  .*\n)*)*steps:(   # .*)?\n(  - .*   # .*\n)*(  # .*\n)*\z`,
)

// hasNotes reports whether text follows the last line of a trace in text or Markdown.
var hasNotes = startsWith(`[^<{](.*\n)+Replay: .*\n(  .*\n)*\n*\S`)

// startsWith returns a function that reports whether text starts with one of the patterns.
// A checkout may have added a byte order mark or carriage returns.
func startsWith(patterns ...string) func(text []byte) bool {
	compiled := sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`\A\x{FEFF}?(` + strings.Join(patterns, "|") + `)`)
	})
	return func(text []byte) bool { return compiled().MatchString(strings.ReplaceAll(string(text), "\r\n", "\n")) }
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
	return err == nil && k.matches(start)
}

// IsForeign reports whether file has content that is not of this kind.
func (k Kind) IsForeign(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0 && !k.Matches(file)
}

// CheckReplace returns an error if writing file would destroy content that is not of this kind.
func (k Kind) CheckReplace(file string) error {
	if err := fileguard.Check(file); err != nil || !k.IsForeign(file) {
		return err
	}
	return fmt.Errorf("%s is not a %s that mc wrote; move it, or choose another directory", file, k.name)
}

// Remove removes file if it is of this kind. Like [fileguard.Remove], it refuses an input.
func (k Kind) Remove(file string) (removed bool, err error) {
	if !k.Matches(file) {
		return false, fileguard.Check(file)
	}
	return fileguard.Remove(file)
}
