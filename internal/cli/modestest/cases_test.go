package modestest

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"mc/internal/check/suite"
	"mc/internal/cli"
	"mc/internal/test/testtier"
)

// TestCases runs each directory of testdata. The first line of its module gives the exit code,
// and the file command gives the command unless it is mc check.
func TestCases(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	expectation, word := regexp.MustCompile(`^\\\* expect: exit (\d+)(?:, (.*\S))?`), regexp.MustCompile(`'[^']*'|\S+`)
	entries, err := os.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		t.Run(entry.Name(), func(t *testing.T) {
			if name := entry.Name(); name == "SimBack" || name == "PostStop" { // Each needs seconds.
				testtier.FullOnly(t)
			}
			t.Chdir(filepath.Join("testdata", entry.Name()))
			module, err := os.ReadFile(entry.Name() + ".tla")
			want := expectation.FindStringSubmatch(string(module))
			if want == nil {
				t.Fatalf("the module has no expectation (%v)", err)
			}
			line, err := os.ReadFile("command")
			if err != nil {
				line = []byte("mc check " + entry.Name() + ".tla")
			}
			args := word.FindAllString(string(line), -1)[1:]
			for i := range args {
				args[i] = strings.Trim(args[i], "'")
			}
			for range testtier.Pick(1, 10) {
				var out strings.Builder
				if code := cli.Main(suite.Suite{}, args, &out, &out); strconv.Itoa(int(code)) != want[1] || !strings.Contains(out.String(), want[2]) {
					t.Fatalf("exit code %d, want %s\n%s", code, want[0], &out)
				}
			}
		})
	}
}
