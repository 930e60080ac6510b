package repotest

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// pkg is one package as go list describes it.
type pkg struct {
	ImportPath   string
	Standard     bool
	Module       *struct{ Path string }
	Imports      []string
	TestImports  []string
	XTestImports []string
	Deps         []string
}

// homes are the packages that may import a third-party module, tests apart.
// A home is a path with all below it.
var homes = map[string][]string{
	"github.com/alecthomas/kong":           {"mc/internal/cli"},
	"github.com/goccy/go-yaml":             {"mc/internal/check/specfile", "mc/internal/check/names", "mc/internal/matrix", "mc/internal/forensics/assess", "mc/internal/teaching/explain", "mc/internal/teaching/lesson", "mc/cmd/mc", "mc/internal/cli/scheduler", "mc/internal/forensics/kafkaconfig", "mc/internal/base/yamldoc"},
	"github.com/agnivade/levenshtein":      {"mc/internal/base/textsearch", "mc/internal/forensics/kafkaconfig"},
	"github.com/kljensen/snowball":         {"mc/internal/base/textsearch"},
	"github.com/google/go-cmp":             {"mc"},
	"github.com/emirpasic/gods":            {"mc"},
	"gonum.org/v1/gonum":                   {"mc"},
	"github.com/magiconair/properties":     {"mc/internal/forensics/assess", "mc/internal/forensics/kafkaconfig"},
	"github.com/hashicorp/hcl/v2":          {"mc/internal/forensics/kafkaconfig"},
	"github.com/rogpeppe/go-internal":      {"mc/cmd/mc/internal/scripttest"},
	"pgregory.net/rapid":                   {"mc/internal/test/proptest"},
	"github.com/klauspost/compress":        {"mc/explorer/internal/runs", "mc/internal/forensics/logbundle"},
	"github.com/gofrs/flock":               {"mc/explorer"},
	"golang.org/x/text":                    {"mc/internal/base/textenc"},
	"golang.org/x/sys":                     {"mc/explorer/internal", "mc/internal/base/fileguard"},
	"github.com/clipperhouse/displaywidth": {"mc/internal/base/term"},
	"golang.org/x/term":                    {"mc/internal/base/term", "mc/internal/cli/repl", "mc/internal/cli/pager"},
}

// testOnly are the modules that only tests may import.
var testOnly = []string{
	"pgregory.net/rapid", "github.com/rogpeppe/go-internal",
	"github.com/cockroachdb/datadriven", "github.com/google/jsonschema-go",
}

// TestThirdPartyImports checks that only the packages listed in homes import a third-party module.
func TestThirdPartyImports(t *testing.T) {
	testtier.Long(t)
	all := list(t)
	for _, p := range all {
		if !ours(p.ImportPath) {
			continue
		}
		for _, imported := range p.Imports {
			if m := module(all, imported); m != "" && !atHome(p.ImportPath, homes[m]) {
				t.Errorf("%s imports %s, whose home is %v", p.ImportPath, imported, homes[m])
			}
		}
		for _, imported := range slices.Concat(p.TestImports, p.XTestImports) {
			m := module(all, imported)
			if m != "" && !slices.Contains(testOnly, m) && !atHome(p.ImportPath, homes[m]) {
				t.Errorf("the tests of %s import %s, which is neither a test library nor at home there", p.ImportPath, imported)
			}
		}
	}
}

// TestKafkaReaders checks that the packages that serve every model import no reader of Kafka's own files.
func TestKafkaReaders(t *testing.T) {
	testtier.Long(t)
	commands := []string{"mc/internal/forensics/assess", "mc/internal/forensics/validate"}
	for path, p := range list(t) {
		if !atHome(path, []string{"mc/internal/cli", "mc/internal/teaching"}) || path == "mc/internal/teaching/explain" {
			continue
		}
		for _, imported := range p.Imports {
			if within(imported, "mc/internal/forensics") && !slices.Contains(commands, imported) {
				t.Errorf("%s imports %s", path, imported)
			}
		}
	}
}

func ours(path string) bool { return path == "mc" || strings.HasPrefix(path, "mc/") }

// within reports whether path is dir or below it.
func within(path, dir string) bool { return path == dir || strings.HasPrefix(path, dir+"/") }

func atHome(path string, home []string) bool {
	return slices.ContainsFunc(home, func(dir string) bool { return within(path, dir) })
}

// module is the third-party module that a package belongs to, or "".
func module(all map[string]pkg, path string) string {
	p, known := all[path]
	if !known || p.Standard || p.Module == nil || ours(p.Module.Path) {
		return ""
	}
	return p.Module.Path
}

// list asks go list for every package of the module and all they depend on.
func list(t *testing.T) map[string]pkg {
	t.Helper()
	cmd := exec.Command("go", "list", "-pgo=off", "-e", "-deps", "-test", "-json=ImportPath,Standard,Module,Imports,TestImports,XTestImports,Deps", "./...")
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, stderr.String())
	}
	all := map[string]pkg{}
	for d := json.NewDecoder(bytes.NewReader(out)); ; {
		var p pkg
		err := d.Decode(&p)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		// The variants that -test adds ("mc/model [mc/model.test]") repeat the
		// package with its test files; the plain form says it all.
		if !strings.ContainsAny(p.ImportPath, " ") && !strings.HasSuffix(p.ImportPath, ".test") {
			all[p.ImportPath] = p
		}
	}
	if len(all) < 20 || !slices.Contains(all["mc/cmd/mc"].Deps, "mc/model") {
		t.Fatalf("go list gives %d packages, and mc/cmd/mc without mc/model; is this the module?", len(all))
	}
	return all
}

// If a package has internal tests, Go compiles every package again that its external tests import
// and that depends on it. Tests in a subdirectory named tests avoid that.
func TestFewPackagesAreCompiledAgain(t *testing.T) {
	testtier.Long(t)
	const limit = 15
	out, err := exec.Command("go", "list", "-deps", "-test", "-f", "{{if .ForTest}}{{.ForTest}} {{.ImportPath}}{{end}}", "./...").Output()
	if err != nil || len(out) == 0 {
		t.Fatalf("go list printed no test packages: %v", err)
	}
	var again []string
	for line := range strings.Lines(string(out)) {
		fields := strings.Fields(line)
		if tested, compiled := fields[0], fields[1]; strings.TrimSuffix(compiled, "_test") != tested {
			again = append(again, compiled+" for "+tested)
		}
	}
	if len(again) > limit {
		t.Errorf("the tests compile %d packages again, and the limit is %d:\n%s", len(again), limit, strings.Join(again, "\n"))
	}
}

// A test with one Go invariant should not compile the other commands of mc.
func TestKafkatestCompilesOnlyTheCheck(t *testing.T) {
	testtier.Long(t)
	unneeded := []string{"mc/internal/teaching", "mc/internal/forensics", "github.com/hashicorp", "net/http"}
	for _, dep := range list(t)["mc/kafkatest"].Deps {
		if dep == "mc/internal/cli" || atHome(dep, unneeded) {
			t.Errorf("kafkatest depends on %s", dep)
		}
	}
}
