// Package program adapts printed commands to the name of the running program, and quotes them for a shell.
//
// The source spells every command as "mc check ...". A renamed mc, or a program with
// its own models, must print its own name instead, because "mc" is then another program.
package program

import (
	"io"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
)

const defaultName = "mc"

var name = defaultName

// Name returns the name of the running program.
func Name() string { return name }

// SetName sets the name to a result of NameOf. Call it before starting any goroutine.
func SetName(to string) { name = to }

// NameOf returns the name of a program, given its executable and the import path of
// its main package. A test binary or a WebAssembly file has the name of its program.
// The result needs no quoting in a shell or a format string.
func NameOf(executable, mainPackage string) string {
	suffix := regexp.MustCompile(`(?i)(\.test)?(\.exe|\.wasm)?$`)
	word := regexp.MustCompile(`^[\pL\pN_][\pL\pN_.-]*$`)
	// Browsers start every WebAssembly program as "js", and the TLC launcher on Windows is a copy named "java".
	borrowed := map[string]bool{"js": true, "java": true}
	for _, candidate := range []string{filepath.Base(executable), path.Base(mainPackage)} {
		candidate = suffix.ReplaceAllString(candidate, "")
		if word.MatchString(candidate) && !borrowed[candidate] {
			return candidate
		}
	}
	return defaultName
}

var invocation = sync.OnceValue(func() *regexp.Regexp {
	const commands = "assess|bench|cert|check|compare|completion|eval|explain|explore|graph|help|init|learn|licenses|list|" +
		"man|matrix|prove|replay|run|shard|show|simulate|tests|tlc|translate|validate|why"
	return regexp.MustCompile(`(^|[\s("'\x60])mc((?: |\n *|", ")(?:` + commands + `|-+\w+)\b)`)
})

// Hint replaces mc with the program's name in the commands that text contains, and
// in the prefix "mc: ". Other mentions of mc refer to the model checker and stay.
func Hint(text string) string {
	if name == defaultName {
		return text
	}
	if message, ok := strings.CutPrefix(text, defaultName+": "); ok {
		text = name + ": " + message
	}
	return invocation().ReplaceAllString(text, "${1}"+name+"${2}")
}

// Messages returns a writer that applies Hint to each write. Use it only for prose,
// because it would invalidate the checksums in data.
func Messages(w io.Writer) io.Writer {
	if name == defaultName {
		return w
	}
	return messages{w}
}

type messages struct{ w io.Writer }

func (m messages) Write(p []byte) (int, error) {
	if _, err := io.WriteString(m.w, Hint(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}
