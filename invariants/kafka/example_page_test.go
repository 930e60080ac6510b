package kafka_test

import (
	"os"
	"strings"
	"testing"
)

// TestPageShowsExample checks that the manual quotes the runnable example.
func TestPageShowsExample(t *testing.T) {
	source, err := os.ReadFile("example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("../../docs/kafka-model.md")
	if err != nil {
		t.Fatal(err)
	}
	_, body, found := strings.Cut(string(source), "func Example()")
	if !found || !strings.Contains(string(page), body) {
		t.Error("copy Example from example_test.go into docs/kafka-model.md")
	}
}
