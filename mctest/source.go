package mctest

// This file finds the names of actions in the source code of a driver.

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// source locates the function that applies steps.
type source struct {
	dir, file string
	line      int
	method    string // such as "T.apply", for a method value, which has no line
}

// packageDir is the directory in which go test starts a test, before any call of Chdir.
var packageDir, _ = os.Getwd()

func sourceOf(apply func(Step) error) *source {
	entry := reflect.ValueOf(apply).Pointer()
	f := runtime.FuncForPC(entry)
	file, line := f.FileLine(entry)
	s := &source{dir: packageDir, file: filepath.Base(file), line: line}
	if filepath.IsAbs(file) { // With -trimpath, it is relative.
		s.dir = filepath.Dir(file)
	}
	if name, ok := strings.CutSuffix(f.Name(), "-fm"); ok {
		parts := strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune(".(*)[]", r) })
		s.method = strings.Join(parts[len(parts)-2:], ".")
	}
	return s
}

// mentions reports which of two lists have a name that is a string literal in the first scope that has any.
// Inner names beyond the function itself may belong to another driver, so they do not end the search.
func (s *source) mentions(inner, outer []string) (hasInner, hasOuter bool) {
	if s == nil {
		return false, false
	}
	for i, scope := range s.scopes() {
		for _, root := range scope {
			for n := range ast.Preorder(root) {
				if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
					text, _ := strconv.Unquote(literal.Value) // The parser has accepted the literal.
					hasInner, hasOuter = hasInner || slices.Contains(inner, text), hasOuter || slices.Contains(outer, text)
				}
			}
		}
		if hasOuter || hasInner && i == 0 {
			break
		}
	}
	return hasInner, hasOuter
}

// scopes returns the function, the declarations that it names, those that they name, and so
// on. The function's file and its package come last.
func (s *source) scopes() (scopes [][]ast.Node) {
	var function, file, all []ast.Node
	declared := map[string][]ast.Node{}
	positions := token.NewFileSet()
	entries, _ := os.ReadDir(s.dir) // Without source code, the driver's behavior decides.
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".go" {
			continue
		}
		f, err := parser.ParseFile(positions, filepath.Join(s.dir, entry.Name()), nil, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		all = append(all, f)
		declare(declared, f)
		if n := s.find(positions, f, entry.Name()); n != nil {
			function, file = []ast.Node{n}, []ast.Node{f}
		}
	}
	for scope := function; scope != nil; {
		scopes = append(scopes, scope)
		var named []ast.Node
		for _, root := range scope {
			for n := range ast.Preorder(root) {
				var name string
				switch n := n.(type) {
				case *ast.Ident:
					name = n.Name
				case *ast.SelectorExpr:
					name = "." + n.Sel.Name
				}
				named = append(named, declared[name]...)
				delete(declared, name)
			}
		}
		scope = named
	}
	return append(scopes, file, all)
}

// declare adds the functions, constants and variables of a file by name, and its methods with a dot before the name.
func declare(declared map[string][]ast.Node, f *ast.File) {
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			name := n.Name.Name
			if n.Recv != nil {
				name = "." + name
			}
			declared[name] = append(declared[name], n)
			return false
		case *ast.ValueSpec:
			for i, value := range n.Values[:min(len(n.Values), len(n.Names))] {
				declared[n.Names[i].Name] = append(declared[n.Names[i].Name], value)
			}
			return false
		}
		return true
	})
}

// find returns the body of the function if the named file has it.
func (s *source) find(positions *token.FileSet, f *ast.File, name string) (body ast.Node) {
	for n := range ast.Preorder(f) {
		var block *ast.BlockStmt
		switch n := n.(type) {
		case *ast.FuncLit:
			block = n.Body
		case *ast.FuncDecl:
			if block = n.Body; block != nil && n.Recv != nil && receiver(n)+"."+n.Name.Name == s.method {
				return block
			}
		}
		if block == nil || name != s.file {
			continue
		}
		if first := positions.Position(n.Pos()).Line; first == s.line {
			return block // A later function on this line is another one.
		} else if first < s.line && s.line <= positions.Position(n.End()).Line {
			body = block
		}
	}
	return body
}

// receiver returns the name of the type of a method's receiver.
func receiver(method *ast.FuncDecl) string {
	for _, field := range method.Recv.List {
		for n := range ast.Preorder(field.Type) {
			if id, ok := n.(*ast.Ident); ok {
				return id.Name
			}
		}
	}
	return ""
}
