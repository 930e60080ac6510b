package catalog

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"mc/internal/check/suite"
	"mc/specs"
)

// TestBuiltInCatalog checks that every entry is a current spec name, and that every bug has exactly one entry.
func TestBuiltInCatalog(t *testing.T) {
	builtIn := suite.Specs{Files: specs.Files}
	c, err := Read(builtIn)
	if err != nil || len(c) == 0 {
		t.Fatalf("got %d sections: %v", len(c), err)
	}
	names, entries := builtIn.Names(), map[string]int{}
	for _, section := range c {
		for _, name := range section.Specs {
			if !slices.Contains(names, name) {
				t.Errorf("the catalog lists %s, which is not a spec", name)
			}
			if entries[subject(name)]++; entries[subject(name)] > 1 {
				t.Errorf("the catalog lists %s twice", subject(name))
			}
		}
	}
	for _, name := range names {
		if strings.HasPrefix(name, "kafka-") && strings.HasSuffix(name, "-broken") && entries[subject(name)] == 0 {
			t.Errorf("add a spec for %s to specs/%s", subject(name), File)
		}
	}
}

// subject returns the ticket that a spec is named after, or else the spec's name.
func subject(name string) string {
	if f := strings.Split(name, "-"); f[0] == "kafka" {
		return "KAFKA-" + f[1]
	}
	return name
}

func TestReadAndSort(t *testing.T) {
	read := func(text string) (Catalog, error) {
		return Read(suite.Specs{Files: fstest.MapFS{File: {Data: []byte(text)}}})
	}
	c, err := read("- {name: x, title: X, specs: [c, a]}\n- {name: y, title: Y, specs: [b]}\n")
	names := []string{"a", "z", "b", "c", "d"}
	Sort(c, names, func(name string) string { return name })
	if err != nil || !slices.Equal(names, []string{"c", "a", "b", "z", "d"}) || c.Section("b").Title != "Y" || c.Section("z").Name != "" {
		t.Errorf("got %v from %v: %v", names, c, err)
	}
	if _, err := read("- {nmae: x}\n"); err == nil || !strings.Contains(err.Error(), File) {
		t.Errorf("a misspelled key gives the error %v", err)
	}
	if c, err := Read(suite.Specs{}); c != nil || err != nil {
		t.Errorf("a program without specs has the catalog %v: %v", c, err)
	}
}
