// Package jvm starts the harness of Kafka's classes in brokers/java.
package jvm

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Command returns the command that runs the harness on a release, which build.sh or findings/patch.sh has built.
func Command(version string) (*exec.Cmd, error) {
	dir, err := buildDir(version)
	if err != nil {
		return nil, err
	}
	classes := filepath.Join(dir, "classes")
	classpath, err := os.ReadFile(filepath.Join(dir, "classpath"))
	if err == nil {
		_, err = os.Stat(filepath.Join(classes, "mc", "brokers", "Main.class"))
	}
	if err != nil {
		return nil, fmt.Errorf("the harness of Kafka %s is not built (%w); run: bash brokers/build.sh %s", version, err, version)
	}
	return exec.Command("java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
		"-cp", classes+string(os.PathListSeparator)+strings.TrimSpace(string(classpath)), "mc.brokers.Main", scratchDir()), nil
}

// buildDir returns the directory in which build.sh puts a release.
func buildDir(version string) (string, error) {
	if cache := os.Getenv("XDG_CACHE_HOME"); cache != "" {
		return filepath.Join(cache, "mc-brokers", version), nil
	}
	home, err := os.UserHomeDir()
	return filepath.Join(home, ".cache", "mc-brokers", version), err
}

// scratchDir returns a directory for the brokers' files, in memory if possible.
func scratchDir() string {
	if info, err := os.Stat("/dev/shm"); err == nil && info.IsDir() {
		return "/dev/shm"
	}
	return os.TempDir()
}
