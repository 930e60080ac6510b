package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// documentedProgram uses every name that the manual shows.
const documentedProgram = "internal/testdata/released/8a65e3532/program"

// TestExportsAreUsed checks that each exported function and variable of a supported package is
// documented or used in another directory. Package model is exempt, because its go doc is its manual.
func TestExportsAreUsed(t *testing.T) {
	used, supported := map[string]bool{}, map[string]bool{}
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		dir := filepath.ToSlash(filepath.Dir(name))
		isSource := strings.HasSuffix(name, ".go") && !strings.Contains(dir, "testdata")
		if err != nil || entry.IsDir() || !isSource && dir != documentedProgram {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for from, export := range importedNames(file) {
			used[from+"."+export] = used[from+"."+export] || from != dir
			supported[from] = supported[from] || dir == documentedProgram
		}
		return nil
	})
	if err != nil || !supported["explorer"] {
		t.Fatalf("cannot read the uses of the supported packages: %v", err)
	}
	each(t, ".", func(name string, file *ast.File) {
		dir := filepath.ToSlash(filepath.Dir(name))
		if !supported[dir] || dir == "model" {
			return
		}
		for _, value := range functionsAndVariables(file) {
			if value.IsExported() && !used[dir+"."+value.Name] {
				t.Errorf("%s exports %s, which no other package uses; unexport it", name, value.Name)
			}
		}
	})
}

// importedNames yields the directory and the name of each use of another package of this module.
func importedNames(file *ast.File) func(func(dir, name string) bool) {
	dirs := map[string]string{}
	for _, spec := range file.Imports {
		dir, isOwn := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "mc/")
		if isOwn && spec.Name != nil {
			dirs[spec.Name.Name] = dir
		} else if isOwn {
			dirs[path.Base(dir)] = dir
		}
	}
	return func(yield func(dir, name string) bool) {
		for node := range ast.Preorder(file) {
			selector, ok := node.(*ast.SelectorExpr)
			if !ok {
				continue
			}
			if pkg, ok := selector.X.(*ast.Ident); ok && dirs[pkg.Name] != "" && !yield(dirs[pkg.Name], selector.Sel.Name) {
				return
			}
		}
	}
}

func functionsAndVariables(file *ast.File) (names []*ast.Ident) {
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv == nil {
			names = append(names, function.Name)
		}
		if group, ok := declaration.(*ast.GenDecl); ok && group.Tok == token.VAR {
			for _, spec := range group.Specs {
				names = append(names, spec.(*ast.ValueSpec).Names...)
			}
		}
	}
	return names
}
