package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"mc/internal/test/testtier"
)

// releasedMatches returns the fixtures of all releases that match pattern.
func releasedMatches(t *testing.T, pattern string) []string {
	t.Helper()
	files, err := filepath.Glob("../../../internal/testdata/released/*/" + pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no fixtures match %s: %v", pattern, err)
	}
	return files
}

// successfulOutput runs mc, requires exit code 0 and returns standard output.
func successfulOutput(t *testing.T, args ...string) []byte {
	t.Helper()
	var stdout, stderr bytes.Buffer
	if code := mc(args, &stdout, &stderr); code != 0 {
		t.Fatalf("mc %q: exit code %d\n%s%s", args, code, &stdout, &stderr)
	}
	return stdout.Bytes()
}

func TestReleasedSpecsPass(t *testing.T) {
	testtier.Long(t)
	for _, file := range releasedMatches(t, "specs/*.yaml") {
		t.Run(filepath.Base(file), func(t *testing.T) {
			successfulOutput(t, "check", "-q", "--no-cache", "--timeout", "1h", "--workers", "1", file)
		})
	}
}

func TestTraceInResultReplays(t *testing.T) {
	var result struct{ Trace json.RawMessage }
	if err := json.Unmarshal(successfulOutput(t, "check", "kip-101-data-loss", "--json", "--no-cache"), &result); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "trace.json")
	if err := os.WriteFile(file, result.Trace, 0o600); err != nil {
		t.Fatal(err)
	}
	successfulOutput(t, "replay", file)
	successfulOutput(t, "replay", file, "--set", "drop_stale_fetches=off", "--expect", "violated")
}
