package repotest

import (
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// storedFilePrinters lists the files that display a stored file, which has only the name of its model.
var storedFilePrinters = []string{
	"internal/report/outcome.go", "internal/check/certificate/compare.go", "internal/check/certificate/told.go",
	"internal/matrix/view.go", "internal/teaching/explain/protocol.go", "internal/check/suite/kept.go",
}

// TestStoredWords checks that only init functions register a vocabulary, and that few files look one up.
func TestStoredWords(t *testing.T) {
	each(t, ".", func(path string, file *ast.File) {
		for _, declaration := range file.Decls {
			function, _ := declaration.(*ast.FuncDecl)
			for node := range ast.Preorder(declaration) {
				switch name := nameInWording(node); {
				case name == "Register" && (function == nil || function.Name.Name != "init"):
					t.Errorf("%s calls wording.Register outside an init function", path)
				case strings.HasPrefix(name, "Stored") && !slices.Contains(storedFilePrinters, filepath.ToSlash(path)):
					t.Errorf("%s calls wording.%s; use the vocabulary that came with the model", path, name)
				}
			}
		}
	})
}

// nameInWording returns X if node is wording.X, and otherwise "".
func nameInWording(node ast.Node) string {
	if selector, ok := node.(*ast.SelectorExpr); ok {
		if pkg, ok := selector.X.(*ast.Ident); ok && pkg.Name == "wording" {
			return selector.Sel.Name
		}
	}
	return ""
}

// TestNoTableOfProfiles checks that package profile has no variable but None.
func TestNoTableOfProfiles(t *testing.T) {
	each(t, "model/profile", func(path string, file *ast.File) {
		for _, declaration := range file.Decls {
			group, _ := declaration.(*ast.GenDecl)
			if file.Name.Name != "profile" || group == nil || group.Tok != token.VAR {
				continue
			}
			for _, spec := range group.Specs {
				if name := spec.(*ast.ValueSpec).Names[0].Name; name != "None" {
					t.Errorf("%s declares the variable %s; a profile must travel with its model", path, name)
				}
			}
		}
	})
}
