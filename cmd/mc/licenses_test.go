package main

import (
	"runtime"
	"slices"
	"testing"

	"mc/internal/cli/licenses"
)

// The toolchain stamps the dependencies only into the test binary of the command's own package.
func TestLicensesUseTheBuildStamp(t *testing.T) {
	hasGoVersion := func(m licenses.Module) bool { return m.Path == "std" && m.Version == runtime.Version() }
	if !slices.ContainsFunc(licenses.Program(), hasGoVersion) {
		t.Errorf("the modules lack the standard library of %s", runtime.Version())
	}
}
