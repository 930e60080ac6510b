package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// generic are the folders that know no concrete model.
var generic = []string{
	"run", "traces", "explorer", "internal/report", "internal/check", "internal/matrix", "internal/teaching", "internal/cli",
	"internal/forensics/assess", "internal/forensics/validate",
}

// kafkaWords are what only a concrete model may be asked for by name.
var kafkaWords = []string{"generation", "max_epoch", "max_leader_epoch", "lag_timeouts", "kafka"}

// TestNoModelIsKnownByName holds that what serves any model names nothing of
// one: where a variant, a constant or a rule has a meaning, its model says so.
func TestNoModelIsKnownByName(t *testing.T) {
	for _, dir := range generic {
		each(t, dir, func(path string, file *ast.File) {
			if strings.HasPrefix(filepath.ToSlash(path), "internal/cli/bench/") {
				return // what it measures by default is the ladder and the flagship
			}
			ast.Inspect(file, func(n ast.Node) bool {
				lit, ok := n.(*ast.BasicLit)
				if !ok || lit.Kind != token.STRING {
					return true
				}
				text, err := strconv.Unquote(lit.Value)
				for _, word := range kafkaWords {
					if err == nil && strings.HasPrefix(text, word) {
						t.Errorf("%s has the literal %s", path, lit.Value)
					}
				}
				return true
			})
		})
	}
}

// flag is what a flag of the command line looks like in a text.
var flag = regexp.MustCompile("(^|[ \"`])(--[a-z]|-[a-z][ \"])")

// flagUsers may contain the text of a flag. Apart from the command line, they run git,
// read PlusCal's --algorithm or the command line of a stored run, say which flag changes an exit code,
// or show the reader of a page the command that gives the same result.
var flagUsers = []string{"internal/cli", "internal/check/suite/changed.go", "internal/check/load/saved_earlier.go",
	"internal/tla/pluscal", "internal/report/judge", "internal/teaching/web/replay.go"}

// TestNoLibraryNamesAFlag holds that only the command line speaks of its flags:
// whoever uses a package from elsewhere has none.
func TestNoLibraryNamesAFlag(t *testing.T) {
	testtier.Long(t)
	for _, dir := range slices.Concat(generic, []string{"model", "invariants", "internal/tla", "internal/prover"}) {
		each(t, dir, func(path string, file *ast.File) {
			if atHome(filepath.ToSlash(path), flagUsers) {
				return
			}
			ast.Inspect(file, func(n ast.Node) bool {
				if _, tag := n.(*ast.Field); tag {
					return false
				}
				lit, ok := n.(*ast.BasicLit)
				if ok && lit.Kind == token.STRING && flag.MatchString(lit.Value) {
					t.Errorf("%s has the literal %s", path, lit.Value)
				}
				return true
			})
		})
	}
}

// each parses every Go file below a folder, tests apart.
func each(t *testing.T, dir string, visit func(path string, file *ast.File)) {
	t.Helper()
	files, seen := token.NewFileSet(), 0
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err == nil {
			seen++
			visit(path, file)
		}
		return err
	})
	if err != nil || seen == 0 {
		t.Fatalf("%s: %d files, %v", dir, seen, err)
	}
}

// TestModuleOutside holds that the example which is a module of its own knows
// the sums of all that the product imports: a module that the product takes on
// is missing there until `go mod tidy` is run in it, and nothing else tells.
func TestModuleOutside(t *testing.T) {
	testtier.Long(t)
	cmd := exec.Command("go", "list", "-mod=readonly", "-deps", "./...")
	cmd.Dir = filepath.Join("examples", "lock")
	if told, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v; run go mod tidy in %s:\n%s", err, cmd.Dir, told)
	}
}

// vector is an instruction that names a register of 128 bits or more.
var vector = regexp.MustCompile(`^\s+([A-Z][A-Z0-9]*)\s.*\b[XYZ][0-9]{1,2}\b`)

// TestVectorCode holds the assembly of x86 to one encoding of vector
// instructions: an old one between those with Y registers can cost more than all
// else that a run does, on some processors only, and nothing else tells. What
// uses Y registers clears their upper halves before it returns.
func TestVectorCode(t *testing.T) {
	seen := 0
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, "_amd64.s") {
			return err
		}
		text, err := os.ReadFile(path)
		wide := false
		for i, line := range strings.Split(string(text), "\n") {
			code, _, _ := strings.Cut(line, "//")
			if m := vector.FindStringSubmatch(code); m != nil {
				seen++
				wide = wide || !strings.Contains(code, " X")
				if !strings.HasPrefix(m[1], "V") {
					t.Errorf("%s:%d: %s, not V%s", path, i+1, m[1], m[1])
				}
			}
			switch strings.TrimSpace(code) {
			case "VZEROUPPER":
				wide = false
			case "RET":
				if wide {
					t.Errorf("%s:%d: no VZEROUPPER before RET", path, i+1)
				}
			}
		}
		return err
	})
	if err != nil || seen == 0 {
		t.Fatalf("%d vector instructions, %v", seen, err)
	}
}

// ownFiles lists the code that may open files without package fileguard, because it
// handles only files that mc created, files of the system or a test's own files.
var ownFiles = []string{
	"internal/base/fileguard/", "explorer/internal/build/", "explorer/internal/runs/", "internal/check/cache/", "internal/cli/bench/machine.go",
	"internal/cli/outfile/plan.go", "traces/internal/toy/", "internal/tla/corpustest/", "internal/test/serialshare/",
	"internal/base/ownfile/", // It inspects outputs, which must not become inputs.
}

// TestFilesGoThroughTheGuard checks that no command can read or replace a user's file
// without the overwrite protection.
func TestFilesGoThroughTheGuard(t *testing.T) {
	testtier.Long(t)
	unguarded := regexp.MustCompile(`^(Open|OpenFile|OpenRoot|ReadFile|Create|WriteFile|Rename|Truncate)$`)
	for _, dir := range []string{"run", "traces", "explorer", "model", "invariants", "internal"} {
		each(t, dir, func(path string, file *ast.File) {
			path = filepath.ToSlash(path)
			if slices.ContainsFunc(ownFiles, func(own string) bool { return strings.HasPrefix(path, own) }) {
				return
			}
			ast.Inspect(file, func(n ast.Node) bool {
				if call, ok := n.(*ast.SelectorExpr); ok && types.ExprString(call.X) == "os" && unguarded.MatchString(call.Sel.Name) {
					t.Errorf("%s calls os.%s; use package fileguard", path, call.Sel.Name)
				}
				return true
			})
		})
	}
}

// storedFileTables register what a reader of stored files needs before it has a model.
// TestStoredWords and TestOnlyReadersKnowFormerNames limit their use.
var storedFileTables = []string{"wording.Register", "former.Register"}

// TestInitStaysInItsPackage forbids init functions that assign to another package's
// variables or register with it. Such a program depends on which packages are linked.
// Only storedFileTables may do so.
// Package specs may also offer its files, because programs import it for that purpose.
func TestInitStaysInItsPackage(t *testing.T) {
	testtier.Long(t)
	each(t, ".", func(path string, file *ast.File) {
		imported := map[string]bool{}
		for _, spec := range file.Imports {
			name, _ := strconv.Unquote(spec.Path.Value)
			if imported[filepath.Base(name)] = true; spec.Name != nil {
				imported[spec.Name.Name] = true
			}
		}
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); !ok || f.Name.Name != "init" || f.Recv != nil {
				continue
			}
			ast.Inspect(decl, func(n ast.Node) bool {
				var targets []ast.Expr
				switch n := n.(type) {
				case *ast.AssignStmt:
					targets = n.Lhs
				case *ast.CallExpr:
					if name := types.ExprString(n.Fun); strings.Contains(name, ".Register") && !slices.Contains(storedFileTables, name) {
						targets = []ast.Expr{n.Fun}
					}
				}
				for _, target := range targets {
					offersFiles := filepath.ToSlash(path) == "specs/specs.go" && types.ExprString(target) == "builtin.Shipped"
					if pkg, _, qualified := strings.Cut(types.ExprString(target), "."); qualified && imported[pkg] && !offersFiles {
						t.Errorf("%s: init writes to %s", path, types.ExprString(target))
					}
				}
				return true
			})
		}
	})
}

// A release tag renames the module in the imports, but not in other strings.
func TestNoStringIsAnImportPath(t *testing.T) {
	testtier.Long(t)
	each(t, ".", func(path string, file *ast.File) {
		if strings.HasPrefix(filepath.ToSlash(path), "internal/test/") {
			return
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if lit, ok := n.(*ast.BasicLit); ok && strings.HasPrefix(lit.Value[1:], "mc/") {
				t.Errorf("%s has the literal %s; use program.ImportPath", path, lit.Value)
			}
			_, isImport := n.(*ast.ImportSpec)
			return !isImport
		})
	})
}
