package launcher

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"mc/internal/base/fileguard"
)

const markerName = fileguard.LauncherMarker

const marker = "The program java in this directory runs mc in place of TLC. To remove it, delete the directory.\n"

// Path returns the program java of a Java home directory.
func Path(home string) string { return javaIn(filepath.Join(home, "bin")) }

func javaIn(dir string) string {
	if runtime.GOOS == "windows" {
		return filepath.Join(dir, "java.exe")
	}
	return filepath.Join(dir, "java")
}

// isLauncher reports whether Install wrote the program, or the target of its symbolic link.
func isLauncher(program string) bool {
	if target, err := filepath.EvalSymlinks(program); err == nil {
		program = target
	}
	_, err := os.Stat(filepath.Join(filepath.Dir(program), markerName))
	return err == nil
}

// Install writes a launcher to dir and returns the absolute path of dir. The launcher
// passes flags to mc tlc. Install replaces an earlier launcher, but no other program.
func Install(dir string, flags []string) (home string, err error) {
	if home, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	java := Path(home)
	if info, err := os.Lstat(java); err == nil && !(info.Mode().IsRegular() && isLauncher(java)) {
		return "", fmt.Errorf("%s exists and is not a launcher that mc wrote; name a new directory", java)
	}
	self, err := executable()
	if err != nil {
		return "", err
	}
	write := func(w io.Writer) error { return writeScript(w, self, flags) }
	if runtime.GOOS == "windows" { // Editors start java.exe without a shell, so it must be a copy of mc.
		if len(flags) > 0 {
			return "", fmt.Errorf("on Windows, a launcher cannot store %s; add it to TLC's arguments instead", flags[0])
		}
		write = func(w io.Writer) error { return copyFile(w, self) }
	}
	if err := os.MkdirAll(filepath.Dir(java), 0o777); err != nil {
		return "", err
	}
	if err := fileguard.WriteBytes(filepath.Join(filepath.Dir(java), markerName), []byte(marker)); err != nil {
		return "", err
	}
	if err := fileguard.Write(java, write); err != nil {
		return "", err
	}
	if err := writeJar(home); err != nil {
		return "", err
	}
	return home, os.Chmod(java, 0o755)
}

// executable returns the running program. It prefers the path that the user typed, because
// a package manager keeps that symbolic link but removes its target in an upgrade.
func executable() (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	if typed, err := exec.LookPath(os.Args[0]); err == nil {
		a, _ := os.Stat(typed)
		if b, _ := os.Stat(self); os.SameFile(a, b) {
			return filepath.Abs(typed)
		}
	}
	return self, nil
}

func writeScript(w io.Writer, self string, flags []string) error {
	quoted := "'" + strings.ReplaceAll(self, "'", `'\''`) + "'"
	command := slices.Concat([]string{"exec", quoted, "tlc"}, flags, []string{"--java", `"$@"`})
	_, err := fmt.Fprintf(w, "#!/bin/sh\n# Runs mc in place of TLC, and a real JVM for other Java programs.\n%s\n", strings.Join(command, " "))
	return err
}

func copyFile(w io.Writer, name string) error {
	file, err := fileguard.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = io.Copy(w, file)
	return err
}

// Arguments returns the arguments for mc's command line, which differ from args if the
// running program is the copy of mc that Install writes on Windows.
func Arguments(args []string) []string {
	if runtime.GOOS == "windows" {
		if self, err := os.Executable(); err == nil && strings.EqualFold(filepath.Base(self), "java.exe") {
			return append([]string{"tlc", "--java"}, args...)
		}
	}
	return args
}
