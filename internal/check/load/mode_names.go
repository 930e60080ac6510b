package load

// This file keeps the name of a mode from selecting a protocol version. Only stored files may use it that way.

import (
	"fmt"
	"strings"

	"mc/internal/check/names"
)

// RefuseMode returns an error if an option that takes a version, and is written as given, has the name of a mode.
func (h Host) RefuseMode(written, name string) error {
	catalog, entry, _ := h.Modes() // Most programs have none.
	mode := catalog.Mode(name)
	if mode == nil {
		return nil
	}
	version := catalog.Version
	if meant, err := entry.Variants().Resolve(mode.Name); err == nil {
		version = meant.Name
	}
	return fmt.Errorf("%s: %s is a mode, which mc check selects with %s; for the protocol version, write %s",
		written, mode.Name, h.Option("mode", mode.Name), version)
}

// RefuseModeAsVersion applies RefuseMode to the options of a request that continues no saved run.
func (l *Loader) RefuseModeAsVersion() error {
	_, entry, err := l.Modes()
	if err != nil || l.Continues != nil {
		return nil
	}
	for _, assignment := range l.Set {
		if name, value, _ := strings.Cut(assignment, "="); names.IsVariantKey(entry, name) {
			if err := l.RefuseMode(l.Option("set", assignment), value); err != nil {
				return err
			}
		}
	}
	return l.RefuseMode(l.Option("release", l.Release), l.Release)
}
