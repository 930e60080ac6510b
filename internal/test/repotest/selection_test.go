package repotest

// This file compares the repository's tests with the go test commands of the CI scripts.

import (
	"go/build/constraint"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// declaredTest is a test function with the conditions under which it runs.
type declaredTest struct {
	module, dir, name string
	build             constraint.Expr // nil if the file has no build constraint
	variable          string          // the test is skipped unless this environment variable is set
}

var (
	testFunction     = regexp.MustCompile(`^(Test\w+)\(\w+ \*testing\.T\)`)
	requiredVariable = regexp.MustCompile(`Skip\(.set (MC_\w+)`)
)

func declaredTests(t *testing.T) (tests []declaredTest) {
	err := fs.WalkDir(os.DirFS("."), ".", func(file string, _ fs.DirEntry, err error) error {
		if name := path.Base(file); name == "testdata" {
			return fs.SkipDir
		} else if err != nil || !strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := os.ReadFile(file)
		header, _, _ := strings.Cut(string(source), "\n")
		build, _ := constraint.Parse(strings.TrimSpace(header)) // Most files have none.
		for function := range strings.SplitSeq(string(source), "\nfunc ") {
			if name := firstGroup(testFunction, function); name != "" {
				dir := path.Dir(file)
				tests = append(tests, declaredTest{moduleOf(dir), dir, name, build, firstGroup(requiredVariable, function)})
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return tests
}

func moduleOf(dir string) string {
	if _, err := os.Stat(path.Join(dir, "go.mod")); err == nil {
		return dir
	}
	return moduleOf(path.Dir(dir))
}

func firstGroup(pattern *regexp.Regexp, text string) string {
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// testCommand is a line of a script that starts go test.
type testCommand struct {
	line, module   string
	packages, tags []string
	run, skip      *regexp.Regexp
}

// computedArguments has the values of the arguments that the scripts compute.
var computedArguments = strings.NewReplacer(
	`"${long_packages[@]}"`, "./...", // area_tests runs the other packages that the tier affects.
	`-run "^($tests)\$" "./$(dirname "$file")"`, "-tagged ./...",
	`test_matching "$tlc_tests"`, `MC_TLC= MC_TLA_CORPUS= go test ./... -run "$tlc_tests"`,
	`test_matching "$corpus_tests"`, `MC_TLA_CORPUS= go test ./... -run "$corpus_tests"`,
	`"$scratch/lock"`, "examples/lock",
	`"$example"`, "examples/replica",
	"\\\n", " ",
)

// testCommands returns the commands of a script that run in the full tier or in another module.
func testCommands(script string, isFullTier bool) (commands []testCommand) {
	script = computedArguments.Replace(script)
	for _, assignment := range regexp.MustCompile(`(?m)^(\w+)='(.*)'$`).FindAllStringSubmatch(script, -1) {
		script = strings.ReplaceAll(script, "$"+assignment[1], assignment[2])
	}
	startsTests := regexp.MustCompile(`^[^#]*\b(go (-C \S+ )?test|test_packages|test_without_skips) `)
	for line := range strings.Lines(script) {
		if !startsTests.MatchString(line) || strings.Contains(line, "MC_TEST_TIER=") || strings.Contains(line, "print_budget") {
			continue
		}
		if c := parseTestCommand(line); isFullTier || c.module != "." {
			commands = append(commands, c)
		}
	}
	return commands
}

func parseTestCommand(line string) testCommand {
	c := testCommand{line: line, module: ".", run: regexp.MustCompile(""), skip: regexp.MustCompile("^$")}
	previous := ""
	for word := range strings.FieldsSeq(line) {
		switch word = strings.Trim(word, `'";`); {
		case previous == "-C":
			c.module = word
		case previous == "-tags":
			c.tags = strings.Split(word, ",")
		case previous == "-run":
			c.run = regexp.MustCompile(word)
		case previous == "-skip":
			c.skip = regexp.MustCompile(word)
		case word == ".", strings.HasPrefix(word, "./"):
			c.packages = append(c.packages, word)
		}
		previous = word
	}
	return c
}

func (c testCommand) selects(test declaredTest) bool {
	hasPackage := slices.ContainsFunc(c.packages, func(pattern string) bool {
		pattern = path.Join(c.module, pattern)
		prefix, isTree := strings.CutSuffix(pattern, "...")
		return pattern == test.dir || isTree && strings.HasPrefix(test.dir+"/", prefix)
	})
	if !hasPackage || c.module != test.module || !strings.Contains(c.line, test.variable) {
		return false
	}
	isBuilt := !strings.Contains(c.line, "-tagged")
	if test.build != nil {
		isBuilt = test.build.Eval(func(tag string) bool { return tag == "linux" || tag == "unix" || slices.Contains(c.tags, tag) })
	}
	return isBuilt && c.run.MatchString(test.name) && !c.skip.MatchString(test.name)
}

func readSource(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func TestScriptsSelectEveryTest(t *testing.T) {
	tests, full := declaredTests(t), readSource(t, ".ci/lib.sh")+readSource(t, ".ci/full")
	unselected := func(full string) (names []string) {
		commands := append(testCommands(full, true), testCommands(readSource(t, ".ci/run")+readSource(t, ".ci/lab"), false)...)
		for _, test := range tests {
			if !slices.ContainsFunc(commands, func(c testCommand) bool { return c.selects(test) }) {
				names = append(names, test.dir+" "+test.name)
			}
		}
		return names
	}
	for _, name := range unselected(full) {
		t.Errorf("no step of .ci/run and no area of .ci/full selects %s", name)
	}
	for _, argument := range []string{"-tags stress", "MC_Z3=z3", "./internal/check/compare"} {
		if unselected(strings.ReplaceAll(full, argument, "")) == nil {
			t.Errorf("this test does not notice that .ci/full lacks %q", argument)
		}
	}
}

// The pattern tier_uses selects the tests of area_tests. It must match each function of testtier whose
// result differs between the ci tier and the full tier, and each helper package that calls such a function.
func TestAreaTestsSeesEveryUseOfTheTier(t *testing.T) {
	testtier.Long(t)
	pattern := firstGroup(regexp.MustCompile(`(?m)^tier_uses='(.+)'$`), readSource(t, ".ci/full"))
	if pattern == "" {
		t.Fatal(".ci/full does not set tier_uses")
	}
	uses := regexp.MustCompile(pattern)
	functions := regexp.MustCompile(`(?m)^func ([A-Z]\w*)`)
	for _, match := range functions.FindAllStringSubmatch(readSource(t, "internal/test/testtier/testtier.go"), -1) {
		isSameInBothTiers := slices.Contains([]string{"Quick", "Long", "Few"}, match[1])
		if !isSameInBothTiers && !uses.MatchString("testtier."+match[1]) {
			t.Errorf("tier_uses in .ci/full lacks testtier.%s", match[1])
		}
	}
	err := fs.WalkDir(os.DirFS("."), ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") {
			return err
		}
		source, helper := readSource(t, file), path.Base(path.Dir(file))
		if uses.MatchString(source) && !uses.MatchString(helper+".") {
			t.Errorf("%s depends on the tier, but tier_uses in .ci/full lacks the package %s", file, helper)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
