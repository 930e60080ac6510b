package compiler

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestGivingUpIsFinal(t *testing.T) {
	var a attempt
	if a.speculate(func() { a.require(false) }) || a.failed() || a.workLimit() != 0 {
		t.Errorf("a failed speculation left %+v", a)
	}
	a.require(false)
	a.require(true)
	run := func() { t.Error("a nested attempt ran after a failure") }
	if a.try(run) || a.speculate(run) || !a.failed() {
		t.Error("the failure was undone")
	}
}

// misuses lists the places in a file that could undo a failure.
func misuses(t *testing.T, name string, text any) (places []string) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, text, 0)
	if err != nil {
		t.Fatal(err)
	}
	var inspect func(root ast.Node, mayBegin bool)
	inspect = func(root ast.Node, mayBegin bool) {
		ast.Inspect(root, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncLit: // An operation may run it.
				inspect(n.Body, false)
				return false
			case *ast.SelectorExpr:
				begins := slices.Contains([]string{"begin", "Holds", "Decode", "Encode", "Key", "Representative", "Least", "Component", "Convert"}, n.Sel.Name)
				if begins && !mayBegin || slices.Contains([]string{"attempt", "abandoned", "speculative"}, n.Sel.Name) {
					places = append(places, files.Position(n.Pos()).String())
				}
			}
			return true
		})
	}
	for _, decl := range file.Decls {
		f, isFunction := decl.(*ast.FuncDecl)
		inspect(decl, isFunction && f.Name.IsExported())
	}
	return places
}

func TestOnlyAnAttemptRecordsGivingUp(t *testing.T) {
	const bad = `package flat
		func (e *emit) run(m *Machine) { m.abandoned = false; m.attempt = attempt{}; m.begin() }
		func (m *Machine) Next() { m.begin(); _ = func() { m.begin() } }`
	if places := misuses(t, "bad.go", bad); len(places) != 4 {
		t.Errorf("got %v, want 4 places", places)
	}
	names, _ := filepath.Glob("*.go")
	for _, name := range names {
		if name != "attempt.go" && !strings.HasSuffix(name, "_test.go") {
			for _, place := range misuses(t, name, nil) {
				t.Errorf("%s: use the methods of attempt, and begin one only in an exported method", place)
			}
		}
	}
}
