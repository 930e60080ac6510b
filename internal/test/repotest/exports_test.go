package repotest

import (
	goflag "flag"
	"go/ast"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const exportsFile = "internal/testdata/api/exports.txt"

var updateExports = goflag.Bool("update-exports", false, "rewrite "+exportsFile)

// TestNoNewExports keeps the public packages that DEVELOPING.md does not list as supported
// from growing. Each line of exportsFile has a package, an identifier and its members.
func TestNoNewExports(t *testing.T) {
	found := unsupportedExports(t)
	if *updateExports {
		var text strings.Builder
		for _, name := range slices.Sorted(maps.Keys(found)) {
			members := slices.Compact(slices.Sorted(slices.Values(found[name])))
			text.WriteString(strings.Join(append([]string{name}, members...), " ") + "\n")
		}
		if err := os.WriteFile(exportsFile, []byte(text.String()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	text, err := os.ReadFile(exportsFile)
	if err != nil {
		t.Fatal(err)
	}
	listed := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 {
			listed[words[0]] = words[1:]
		}
	}
	const remedy = "is a new export of an unsupported package; move it to an internal package, or see Supported packages in DEVELOPING.md"
	for _, name := range slices.Sorted(maps.Keys(found)) {
		members, ok := listed[name]
		if !ok {
			t.Errorf("%s %s", name, remedy)
			continue
		}
		for _, member := range found[name] {
			if !slices.Contains(members, member) {
				t.Errorf("%s.%s %s", name, member, remedy)
			}
		}
	}
}

// unsupportedExports maps each "package.Identifier" to its exported fields and methods.
func unsupportedExports(t *testing.T) map[string][]string {
	guide, err := os.ReadFile("DEVELOPING.md")
	if err != nil {
		t.Fatal(err)
	}
	var supported []string
	for _, row := range regexp.MustCompile("(?m)^\\| `mc/([a-z/]+)` \\|").FindAllSubmatch(guide, -1) {
		if _, err := os.Stat(string(row[1])); err != nil {
			t.Errorf("DEVELOPING.md lists a package that does not exist: %v", err)
		}
		supported = append(supported, string(row[1]))
	}
	exports := map[string][]string{}
	for _, top := range []string{"brokers", "explorer", "invariants", "kafkatest", "mctest", "model", "report", "run", "specs", "term", "traces"} {
		each(t, top, func(name string, file *ast.File) {
			dir := path.Dir(filepath.ToSlash(name))
			hidden := slices.ContainsFunc(strings.Split(dir, "/"), func(part string) bool { return part == "internal" || part == "testdata" })
			if !hidden && file.Name.Name != "main" && !slices.Contains(supported, dir) {
				addExports(exports, dir, file)
			}
		})
	}
	return exports
}

func addExports(exports map[string][]string, dir string, file *ast.File) {
	add := func(name *ast.Ident, members ...*ast.Ident) {
		if !name.IsExported() {
			return
		}
		list := exports[dir+"."+name.Name]
		for _, member := range members {
			if member.IsExported() {
				list = append(list, member.Name)
			}
		}
		exports[dir+"."+name.Name] = list
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Recv == nil {
				add(n.Name)
			} else {
				add(typeName(n.Recv.List[0].Type), n.Name)
			}
		case *ast.ValueSpec:
			for _, name := range n.Names {
				add(name)
			}
		case *ast.TypeSpec:
			add(n.Name, fieldNames(n.Type)...)
		default:
			return true
		}
		return false
	})
}

// fieldNames returns the fields of a struct type or the methods of an interface type.
func fieldNames(typ ast.Expr) (names []*ast.Ident) {
	var fields []*ast.Field
	switch typ := typ.(type) {
	case *ast.StructType:
		fields = typ.Fields.List
	case *ast.InterfaceType:
		fields = typ.Methods.List
	}
	for _, f := range fields {
		if names = append(names, f.Names...); f.Names == nil {
			names = append(names, typeName(f.Type))
		}
	}
	return names
}

// typeName returns the name of a receiver or an embedded type.
func typeName(typ ast.Expr) *ast.Ident {
	switch typ := typ.(type) {
	case *ast.Ident:
		return typ
	case *ast.SelectorExpr:
		return typ.Sel
	case *ast.StarExpr:
		return typeName(typ.X)
	case *ast.IndexExpr:
		return typeName(typ.X)
	case *ast.IndexListExpr:
		return typeName(typ.X)
	}
	return ast.NewIdent("_") // a type constraint
}
