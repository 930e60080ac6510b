// Tiered lists the tests that depend on the test tier or on the random seed, so that
// .ci/full does not repeat the other tests, which .ci/run covers.
//
// Usage:
//
//	tiered PATTERN DIR...
//
// A declaration is dependent if its source matches PATTERN, or if it mentions the name of a
// dependent declaration in its directory. Tiered ignores scopes, so it may list too many tests.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"mc/internal/base/bounded"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 3 {
		log.Fatal("usage: tiered PATTERN DIR...")
	}
	pattern, err := regexp.Compile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for _, dir := range os.Args[2:] {
		tests, err := dependentTests(dir, pattern)
		if err != nil {
			log.Fatal(err)
		}
		for _, name := range tests {
			fmt.Println(name)
		}
	}
}

// declaration is a top-level declaration.
type declaration struct {
	names    []string // the identifiers that it declares
	mentions []string // every identifier in it
	matches  bool     // its source matches the pattern
	isSetup  bool     // it runs before every test of the package
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// dependentTests returns the sorted names of the dependent tests in a directory.
// If the setup of the package is dependent, so is every test.
func dependentTests(dir string, pattern *regexp.Regexp) ([]string, error) {
	declarations, err := readDeclarations(dir, pattern)
	if err != nil {
		return nil, err
	}
	dependent, hasDependentSetup := map[string]bool{}, false
	for size := -1; size != len(dependent); {
		size = len(dependent)
		for _, d := range declarations {
			mentionsDependent := slices.ContainsFunc(d.mentions, func(name string) bool { return dependent[name] })
			if !d.matches && !mentionsDependent && !hasDependentSetup {
				continue
			}
			hasDependentSetup = hasDependentSetup || d.isSetup
			for _, name := range d.names {
				dependent[name] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(dependent)), func(name string) bool { return !testName.MatchString(name) }), nil
}

func readDeclarations(dir string, pattern *regexp.Regexp) (declarations []declaration, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		path := filepath.Join(dir, entry.Name())
		if filepath.Ext(path) != ".go" {
			continue
		}
		source, err := bounded.ReadFile(path, 16*bounded.MiB)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, node := range file.Decls {
			d := newDeclaration(node)
			d.matches = pattern.Match(source[node.Pos()-file.FileStart : node.End()-file.FileStart])
			declarations = append(declarations, d)
		}
	}
	return declarations, nil
}

func newDeclaration(node ast.Decl) declaration {
	d := declaration{mentions: identifiersIn(node)}
	switch node := node.(type) {
	case *ast.FuncDecl:
		d.names = []string{node.Name.Name}
		d.isSetup = node.Name.Name == "init" || node.Name.Name == "TestMain"
		if node.Recv != nil { // Another package can call a method through an interface, so its type is dependent too.
			d.names = append(d.names, identifiersIn(node.Recv.List[0].Type)...)
		}
	case *ast.GenDecl:
		for _, spec := range node.Specs {
			d.names = append(d.names, declaredBy(spec)...)
		}
	}
	return d
}

func declaredBy(spec ast.Spec) (names []string) {
	switch spec := spec.(type) {
	case *ast.TypeSpec:
		names = append(names, spec.Name.Name)
	case *ast.ValueSpec:
		for _, name := range spec.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func identifiersIn(node ast.Node) (names []string) {
	for n := range ast.Preorder(node) {
		if identifier, ok := n.(*ast.Ident); ok {
			names = append(names, identifier.Name)
		}
	}
	return names
}
