package repotest

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"mc/internal/test/testtier"
)

var (
	fencedCode   = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	inlineCode   = regexp.MustCompile("`[^`\n]*`")
	markdownLink = regexp.MustCompile(`(?m)\]\(([^)\s]+)[^)\n]*\)|^\[[^\]\n]+\]: +(\S+)|\b(?:href|src)="([^"]+)"`)
	heading      = regexp.MustCompile(`(?m)^#{1,6} +(.+)$`)
	htmlAnchor   = regexp.MustCompile(`<a (?:id|name)="([^"]+)"`)
	notInAnchor  = regexp.MustCompile(`\]\([^)]*\)|[^\pL\pN_ -]`)
	docsPath     = regexp.MustCompile(`(?:^|[^\w/]|\./|\$\w+/)(docs/[\w./#%*-]*(?:" ?\+)?)`)
)

// TestLinks checks the relative links of every Markdown file, and the paths
// below docs/ that any file names.
func TestLinks(t *testing.T) {
	testtier.Long(t)
	for _, link := range brokenLinks(t, os.DirFS(".")) {
		t.Errorf("%s does not exist", link)
	}
}

func TestLinksDetectsBrokenTargets(t *testing.T) {
	got := brokenLinks(t, fstest.MapFS{
		"docs/a.md": {Data: []byte("# Use `mc`!\n# Use mc\n```\n# Code\n[x](code.md)\n```\n[x](#use-mc-1) [x](#code)")},
		"README.md": {Data: []byte("[x](docs/a.md#use-mc) ![x](gone.svg) `f[T](x)` [x](https://example.com/docs/x)")},
		"main.go":   {Data: []byte("// See docs/a.md. Also ../docs/gone.md.")},
	})
	want := []string{"README.md: gone.svg", "docs/a.md: #code", "main.go: docs/gone.md"}
	if !slices.Equal(got, want) {
		t.Errorf("broken links: got %q, want %q", got, want)
	}
}

// brokenLinks returns "file: target" for each reference that does not resolve.
func brokenLinks(t *testing.T, root fs.FS) (broken []string) {
	t.Helper()
	err := fs.WalkDir(root, ".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		// Released fixtures name the pages of their own release.
		if entry.IsDir() && (file == ".git" || file == "internal/testdata/released" || entry.Name() == "node_modules") {
			return fs.SkipDir
		}
		if !entry.Type().IsRegular() || file == "internal/test/repotest/links_test.go" {
			return nil
		}
		data, err := fs.ReadFile(root, file)
		if err != nil || slices.Contains(data, 0) {
			return err
		}
		check := func(from string, targets []string) {
			for _, target := range targets {
				if !resolves(root, from, target) {
					broken = append(broken, file+": "+target)
				}
			}
		}
		check(".", namedDocs(string(data)))
		// Markdown in testdata is a golden file or a fragment of a page elsewhere.
		if path.Ext(file) == ".md" && !strings.Contains(file, "testdata/") {
			check(file, linkTargets(string(data)))
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return broken
}

// namedDocs returns the paths below docs/ in a text, except those completed at run time.
func namedDocs(text string) (paths []string) {
	for line := range strings.Lines(text) {
		if !strings.Contains(line, "docs/") {
			continue
		}
		line = strings.ReplaceAll(line, `\.`, ".") // a path in a regular expression
		for _, match := range docsPath.FindAllStringSubmatch(line, -1) {
			if !strings.ContainsAny(match[1], "%*+") {
				paths = append(paths, strings.TrimRight(match[1], "."))
			}
		}
	}
	return paths
}

func linkTargets(page string) (targets []string) {
	prose := inlineCode.ReplaceAllString(fencedCode.ReplaceAllString(page, ""), "")
	for _, match := range markdownLink.FindAllStringSubmatch(prose, -1) {
		targets = append(targets, strings.Join(match[1:], ""))
	}
	return targets
}

// resolves reports whether a link in file has a target. It accepts all absolute URLs.
func resolves(root fs.FS, file, link string) bool {
	target, err := url.Parse(link)
	if err != nil || target.IsAbs() {
		return err == nil
	}
	if target.Path != "" {
		file = path.Join(path.Dir(file), target.Path)
	}
	if target.Fragment == "" || path.Ext(file) != ".md" {
		_, err := fs.Stat(root, file)
		return err == nil
	}
	page, err := fs.ReadFile(root, file)
	return err == nil && anchors(string(page))[target.Fragment]
}

// anchors returns the anchors that GitHub generates for a page.
func anchors(page string) map[string]bool {
	page = fencedCode.ReplaceAllString(page, "")
	found := map[string]bool{}
	for _, match := range heading.FindAllStringSubmatch(page, -1) {
		base := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(match[1]), ""), " ", "-")
		name := base
		for n := 1; found[name]; n++ {
			name = fmt.Sprintf("%s-%d", base, n)
		}
		found[name] = true
	}
	for _, match := range htmlAnchor.FindAllStringSubmatch(page, -1) {
		found[match[1]] = true
	}
	return found
}
