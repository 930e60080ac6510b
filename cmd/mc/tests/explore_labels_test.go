package main

import (
	"io/fs"
	"maps"
	"regexp"
	"strings"
	"testing"

	"mc/internal/teaching/web"
	"mc/model/profile/wording"
)

// TestExploreImpactLabels checks that the browser and the CLI use the same impact labels.
func TestExploreImpactLabels(t *testing.T) {
	source, err := fs.ReadFile(web.Site(), "labels.js")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(source), "const impactLabels =")
	table, _, _ = strings.Cut(table, "]);")
	got := map[string]string{}
	for _, pair := range regexp.MustCompile(`\['([^']*)',\s*'([^']*)'\]`).FindAllStringSubmatch(table, -1) {
		got[pair[1]] = pair[2]
	}
	want := map[string]string{}
	for _, impact := range shipped.Models[0].Impacts() {
		want[impact.Name] = wording.Stored("kafka").Impact(impact.Name)
	}
	if len(got) == 0 || !maps.Equal(got, want) {
		t.Errorf("the impact labels differ\nrun/explore/site/labels.js:  %q\ninvariants/kafka/wording.go: %q", got, want)
	}
}
