package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestDependentTests(t *testing.T) {
	const tests = "package p\nfunc TestA() { helper() }\nfunc TestB() { other() }\nfunc FuzzC() { _ = value{} }\n"
	for helpers, want := range map[string]string{
		"func helper() {}":                                    "",
		"func helper() { tier.Full() }":                       "TestA",
		"func helper() { inner() }; var inner = tier.Full":    "TestA",
		"func other() { helper() }; var helper = tier.Full":   "TestA TestB",
		"func (v *value) String() string { tier.Full() }":     "FuzzC",
		"type value struct{ mode tier.Full }":                 "FuzzC",
		"func Example() { tier.Full() }":                      "Example",
		"func init() { size() }; func size() { tier.Full() }": "FuzzC TestA TestB",
		"func TestMain() { tier.Full() }":                     "FuzzC TestA TestB TestMain",
	} {
		dir := t.TempDir()
		for name, source := range map[string]string{"a_test.go": tests, "b_test.go": "package p\n" + helpers} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(source), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		names, err := dependentTests(dir, regexp.MustCompile(`tier\.Full`))
		if got := strings.Join(names, " "); err != nil || got != want {
			t.Errorf("%s: the tests are %q (%v), want %q", helpers, got, err, want)
		}
	}
}
