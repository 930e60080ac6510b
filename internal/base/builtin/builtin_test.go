package builtin

import (
	"slices"
	"testing"
	"testing/fstest"
)

// A program without a suite mounts nothing, but may replay the trace of a built-in module.
func TestShippedFilesNeedNoMount(t *testing.T) {
	shipped, files := Shipped, mounted.Swap(nil)
	t.Cleanup(func() { Shipped = shipped; mounted.Store(files) })
	Shipped = fstest.MapFS{"tla/Shipped.tla": {}}
	module := Path("tla/Shipped.tla")
	if !Exists(module) || !slices.Contains(Modules(), module) {
		t.Error("a shipped module is missing")
	}
	if Mount(fstest.MapFS{}); Exists(module) {
		t.Error("the program's own files do not replace the shipped ones")
	}
}
