// Package build identifies the running program, so that a search can tell
// whether saved states were computed by the same code.
package build

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
)

// Info identifies a build.
type Info struct {
	ID       string // checksum of the executable
	Source   string // package, version and build tags; empty unless they determine all source code
	Platform string // toolchain and target
}

// PortOf reports whether b is the same source as other, built for another platform.
func (b Info) PortOf(other Info) bool {
	return b.Source != "" && b.Source == other.Source && b.Platform != other.Platform
}

// Current describes the running program. A program that cannot be identified
// gets a random ID, so that it trusts no saved states.
var Current = sync.OnceValue(func() Info {
	b := Info{Platform: runtime.Version()}
	if info, ok := debug.ReadBuildInfo(); ok {
		b.Source = source(info)
		for _, s := range info.Settings {
			if strings.HasPrefix(s.Key, "GO") || s.Key == "CGO_ENABLED" {
				b.Platform += " " + s.Key + "=" + s.Value
			}
		}
	}
	b.ID = cmp.Or(executableHash(), b.Source, rand.Text())
	return b
})

func source(info *debug.BuildInfo) string {
	for _, m := range append([]*debug.Module{&info.Main}, info.Deps...) {
		if v := cmp.Or(m.Replace, m).Version; v == "" || v == "(devel)" || strings.HasSuffix(v, "+dirty") {
			return ""
		}
	}
	text := info.Path + "@" + cmp.Or(info.Main.Replace, &info.Main).Version
	for _, s := range info.Settings {
		if s.Key == "-tags" {
			text += " " + s.Value
		}
	}
	return text
}

func executableHash() string {
	name, _ := os.Executable() // An empty name fails to open.
	// The first path is the running program even after an upgrade has replaced its file.
	for _, path := range []string{"/proc/self/exe", name} {
		if sum, err := sumOf(path); err == nil {
			return hex.EncodeToString(sum)
		}
	}
	return ""
}
