package cli

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
)

// commitOfMC returns the Git commit from which mc was built, or "" if the build does not record it.
// A program with its own models records only a commit of its own repository.
func commitOfMC(info *debug.BuildInfo) string {
	if info == nil || !strings.HasSuffix(info.Path, "/cmd/mc") {
		return ""
	}
	for _, setting := range info.Settings {
		if setting.Key == "vcs.revision" {
			return setting.Value
		}
	}
	return ""
}

// installedEngine returns the WebAssembly build beside this executable, or "".
func installedEngine() string {
	executable, err := os.Executable()
	if err != nil {
		return ""
	}
	info, ok := debug.ReadBuildInfo()
	return engineBeside(executable, ok && strings.HasSuffix(info.Path, "/cmd/mc"))
}

// engineBeside looks for NAME.wasm. A renamed mc also accepts mc.wasm. Other programs
// do not, because that engine lacks their models.
func engineBeside(executable string, isMC bool) string {
	if target, err := filepath.EvalSymlinks(executable); err == nil {
		executable = target
	}
	candidates := []string{strings.TrimSuffix(executable, ".exe") + ".wasm"}
	if isMC {
		candidates = append(candidates, filepath.Join(filepath.Dir(executable), "mc.wasm"))
	}
	for _, file := range candidates {
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
			return file
		}
	}
	return ""
}
