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
