package launcher

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// version has the form that clients expect from java -version.
const version = "java version \"17\"\nThis is mc's stand-in for java. It runs only the TLA+ tools, because no JVM was found.\n"

// Forward runs a real JVM with args, of which c is the parsed form, and returns its exit code.
// Without a JVM, it answers only a request for the version.
func Forward(c Call, args []string, stdout, stderr io.Writer) int {
	jvm := findJVM()
	if c.Class == "" && (slices.Contains(c.Options, "-version") || slices.Contains(c.Options, "--version")) {
		text := []byte(version)
		if jvm != "" { // macOS has a program java that fails unless a JVM is installed.
			if real, err := command(jvm, args).CombinedOutput(); err == nil {
				text = real
			}
		}
		if !slices.Contains(c.Options, "--version") {
			stdout = stderr
		}
		fmt.Fprintf(stdout, "%s", text)
		return 0
	}
	if jvm == "" {
		fmt.Fprintf(stderr, "java: this launcher runs mc in place of TLC, and %q needs a real JVM; install one and add it to PATH\n", cmp.Or(c.Class, strings.Join(args, " ")))
		return 1
	}
	cmd := command(jvm, args)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, stdout, stderr
	err := runWithSignals(cmd)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		if status, ok := exit.Sys().(syscall.WaitStatus); ok && status.Signaled() {
			return 128 + int(status.Signal())
		}
		return exit.ExitCode()
	} else if err != nil {
		fmt.Fprintf(stderr, "java: cannot run %s: %v\n", jvm, err)
		return 1
	}
	return 0
}

// pathWithoutLaunchers returns the other directories of PATH.
func pathWithoutLaunchers() []string {
	return slices.DeleteFunc(filepath.SplitList(os.Getenv("PATH")), func(dir string) bool {
		_, err := os.Stat(filepath.Join(dir, markerName))
		return err == nil
	})
}

// findJVM returns the first real java on PATH or in JAVA_HOME, or "".
func findJVM() string {
	for _, dir := range append(pathWithoutLaunchers(), filepath.Join(os.Getenv("JAVA_HOME"), "bin")) {
		if java, err := exec.LookPath(javaIn(dir)); err == nil && filepath.IsAbs(dir) && !isLauncher(java) {
			return java
		}
	}
	return ""
}

// command hides the launcher from jvm, which may be a wrapper that looks for java again.
func command(jvm string, args []string) *exec.Cmd {
	cmd := exec.Command(jvm, args...)
	cmd.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool {
		home, ok := strings.CutPrefix(variable, "JAVA_HOME=")
		return ok && isLauncher(Path(home))
	})
	cmd.Env = append(cmd.Env, "PATH="+strings.Join(pathWithoutLaunchers(), string(filepath.ListSeparator)))
	return cmd
}

// runWithSignals runs cmd and passes it the signals with which a client stops java.
func runWithSignals(cmd *exec.Cmd) error {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	defer signal.Stop(signals)
	if err := cmd.Start(); err != nil {
		return err
	}
	done := make(chan error, 1)
	go func() { done <- cmd.Wait() }()
	for {
		select {
		case s := <-signals:
			_ = cmd.Process.Signal(s) // The process may have ended.
		case err := <-done:
			return err
		}
	}
}
