package bounded

import (
	"strings"
	"testing"
)

func TestReadAllLimit(t *testing.T) {
	if data, err := ReadAll(strings.NewReader("abc"), 3); err != nil || string(data) != "abc" {
		t.Errorf("at the limit: %q, %v", data, err)
	}
	if _, err := ReadAll(strings.NewReader("abcd"), 3); err == nil {
		t.Error("input above the limit was accepted")
	}
}

func TestLines(t *testing.T) {
	lines := Lines(strings.NewReader("\ufeffa\r\n\n"+strings.Repeat("x", 2*MiB)), MiB)
	for _, want := range []string{"a", ""} {
		if !lines.Scan() || lines.Text() != want {
			t.Fatalf("got %q, want %q", lines.Text(), want)
		}
	}
	if lines.Scan() || !strings.Contains(lines.Err().Error(), "limit of 1 MiB") {
		t.Errorf("long line: %v", lines.Err())
	}
}
