package main

import (
	"bytes"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
)

// Opening fences of console blocks. Markdown renderers ignore the second word.
const (
	consoleFence = "```console"
	slowFence    = "```console slow"
)

// TestDocs types every command of the console blocks in docs/ and two READMEs,
// and holds what it prints against what the page shows. The commands of a
// page share a directory, so that one may read what another wrote. Run it
// with -update to write the outputs into the pages.
//
// A block that opens with slowFence runs only in the full tier and with -update,
// so other blocks must not depend on the files that it writes.
func TestDocs(t *testing.T) {
	testtier.Long(t)
	var pages []string
	err := filepath.WalkDir("../../../docs", func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == ".md" {
			pages = append(pages, filepath.ToSlash(path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	ran := 0
	for _, page := range append(pages, "../../../README.md", "../../../examples/unclean-recovery/README.md") {
		t.Run(strings.TrimPrefix(page, "../../../"), func(t *testing.T) {
			old, err := os.ReadFile(page)
			if err != nil {
				t.Fatal(err)
			}
			fresh, commands := refresh(t, string(old), t.TempDir(), slices.Contains(firstGuides, page))
			ran += commands
			if same(string(old), fresh) {
				return
			}
			if !*update {
				t.Errorf("the output in %s is not what mc prints today; run go test ./cmd/mc/tests -run TestDocs -update\n%s", page, cmp.Diff(string(old), fresh))
				return
			}
			if err := os.WriteFile(page, []byte(fresh), 0o644); err != nil {
				t.Fatal(err)
			}
		})
	}
	if ran == 0 {
		t.Error("no page shows a command")
	}
}

// TestFirstExampleIsQuick checks that the quick tier runs the README's first example.
func TestFirstExampleIsQuick(t *testing.T) {
	_, rest, _ := strings.Cut(contents("../../../README.md"), consoleFence)
	if !strings.HasPrefix(rest, "\n$ ") {
		t.Errorf("the first console block of README.md must open with %q and a command", consoleFence)
	}
}

// refresh runs the commands of a page and puts their output in place of the
// old. With all, it also runs the commands whose output the page does not show.
func refresh(t *testing.T, page, dir string, all bool) (fresh string, commands int) {
	var out strings.Builder
	inside := false
	var file *fileBlock
	for line := range strings.Lines(page) {
		text := strings.TrimSuffix(line, "\n")
		file = file.read(t, line, dir)
		if all && !inside {
			runMentioned(t, text, dir)
		}
		switch command, isCommand := strings.CutPrefix(text, "$ "); {
		case strings.HasPrefix(text, consoleFence):
			if text != consoleFence && text != slowFence {
				t.Errorf("unknown fence %q; use %q or %q", text, consoleFence, slowFence)
			}
			inside = text == consoleFence || testtier.Full() || *update
			out.WriteString(line)
		case text == "```":
			inside = false
			out.WriteString(line)
		case !inside:
			out.WriteString(line)
		case isCommand:
			out.WriteString(line)
			out.WriteString(typed(t, command, dir))
			commands++
		}
	}
	return out.String(), commands
}

// typed is what a reader who types the command sees on a terminal without
// colours; mc exits as it exits, which the output shows.
func typed(t *testing.T, command, dir string) string {
	command = strings.ReplaceAll(command, "go run ./cmd/mc", "mc")
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = withRecordings(t, dir)
	checkout, _ := filepath.Abs("../../..")
	cmd.Env = append(cmd.Environ(), "CHECKOUT="+checkout)
	var errs bytes.Buffer
	cmd.Stderr = &errs
	out, err := cmd.Output()
	if len(out) == 0 && errs.Len() == 0 && err != nil {
		t.Fatalf("%s: %v", command, err)
	}
	if errs.Len() > 0 {
		return string(out) + errs.String()
	}
	return string(out)
}

// withRecordings copies the cluster recordings to dir, at their path in the repository.
func withRecordings(t *testing.T, dir string) string {
	recorded := filepath.Join(dir, "brokers", "recorded", "testdata")
	if _, err := os.Stat(recorded); err == nil {
		return dir
	}
	if err := os.CopyFS(recorded, os.DirFS("../../../brokers/recorded/testdata")); err != nil {
		t.Fatal(err)
	}
	return dir
}

// varying is what differs from run to run: times, rates, memory, the number
// of workers, and the columns of padding around them.
var varying = regexp.MustCompile(`\d+ workers?|\d+\.\d+s\b|peak memory \S+|[0-9.]+ bytes per state in the store`)

func same(a, b string) bool {
	return varying.ReplaceAllString(a, "~") == varying.ReplaceAllString(b, "~")
}

// TestOwnModelPage checks that each Go block of the guide to Go models is an excerpt
// of a tested example, apart from its indentation.
func TestOwnModelPage(t *testing.T) {
	const page, example = "docs/writing-models.md", "explorer/example_test.go"
	read := func(file string) string { return strings.ReplaceAll(contents("../../../"+file), "\t", "") }
	sources := []string{example, example, example, "model/examples/twophase/twophase.go", "examples/lock/main.go"}
	blocks := strings.Split(read(page), "```go\n")[1:]
	if len(blocks) != len(sources) {
		t.Fatalf("%s has %d Go blocks, want %d", page, len(blocks), len(sources))
	}
	for i, file := range sources {
		excerpt, _, closed := strings.Cut(blocks[i], "```\n")
		if !closed || !strings.Contains(read(file), excerpt) {
			t.Errorf("%s shows code that is not in %s:\n%s", page, file, excerpt)
		}
	}
}

// TestPublishedNames holds the page's table of the names of the published
// modules against those that the rules carry.
func TestPublishedNames(t *testing.T) {
	page, err := os.ReadFile("../../../docs/internals/protocol.md")
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(page), "## Ports of Kafka's TLA+ specs")
	after, _, _ = strings.Cut(after, "\n## ")
	var rungs [][]string // of each column
	compared := 0
	for line := range strings.Lines(after) {
		cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|")
		if len(cells) != 5 || strings.Contains(line, "---") {
			continue
		}
		if rungs == nil {
			for _, head := range cells[1:] {
				names, _, _ := strings.Cut(head, ":")
				rungs = append(rungs, strings.Split(strings.TrimSpace(names), ", "))
			}
			continue
		}
		for _, rule := range strings.Split(strings.TrimSpace(cells[0]), ", ") {
			for column, cell := range cells[1:] {
				names := strings.Split(strings.TrimSpace(cell), ", ")
				for i, rung := range rungs[column] {
					want := names[min(i, len(names)-1)]
					if got := publishedName(t, "kafkaspec/"+rung, rule); got != want {
						t.Errorf("%s of %s: the page says %q, the model %q", rule, rung, want, got)
					}
					compared++
				}
			}
		}
	}
	if compared < 40 {
		t.Errorf("only %d names were found on the page", compared)
	}
}

// publishedName is what the table has in the cell of a rule: "same", another
// name, or nothing where there is no such rule.
func publishedName(t *testing.T, of, rule string) string {
	entry, ok := models().Find(of)
	if !ok {
		t.Fatalf("there is no model %s", of)
	}
	v, err := entry.Vocabulary(nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range v.Rules {
		if r.Name == rule && r.Published == "" {
			return "same"
		}
		if r.Name == rule {
			return r.Published
		}
	}
	return ""
}
