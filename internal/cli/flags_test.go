package cli

import (
	"errors"
	"fmt"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"mc/explorer"
	"mc/internal/cli/exit"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/traces"
)

// TestEveryFlagIsRead: a field of a command that nothing looks at is a flag
// without effect.
func TestEveryFlagIsRead(t *testing.T) {
	testtier.Long(t) // go list -export runs the compiler.
	packages, read := typed(t)
	seen := map[reflect.Type]bool{}
	for _, command := range leaves(reflect.TypeFor[commands]()) {
		structs(command.Type, seen)
	}
	flags := 0
	for group := range seen {
		name := group.Name()
		s := packages[group.PkgPath()].Scope().Lookup(name).Type().Underlying().(*types.Struct)
		for i := range s.NumFields() {
			if f := s.Field(i); !f.Embedded() && s.Tag(i) != "" {
				if flags++; !read(f) {
					t.Errorf("nothing reads %s of %s", f.Name(), name)
				}
			}
		}
	}
	if flags < 40 {
		t.Errorf("only %d flags were found", flags)
	}
}

// leaves are the commands that have no commands below them.
func leaves(of reflect.Type) (all []reflect.StructField) {
	for f := range of.Fields() {
		if _, command := f.Tag.Lookup("cmd"); !command {
			continue
		}
		if below := leaves(f.Type); below != nil {
			all = append(all, below...)
		} else {
			all = append(all, f)
		}
	}
	return all
}

// structs collects the types that a command is made of.
func structs(command reflect.Type, seen map[reflect.Type]bool) {
	seen[command] = true
	for f := range command.Fields() {
		if f.Anonymous && f.Type.Kind() == reflect.Struct {
			structs(f.Type, seen)
		}
	}
}

// TestEveryFlagIsDocumented: each flag has words for its help, and a story in
// which it is typed.
func TestEveryFlagIsDocumented(t *testing.T) {
	typed := stories(t)
	for _, command := range leaves(reflect.TypeFor[commands]()) {
		for _, f := range tagged(command.Type) {
			if _, hidden := f.Tag.Lookup("hidden"); hidden {
				continue
			}
			if f.Tag.Get("help") == "" {
				t.Errorf("mc %s: %s has no help", strings.ToLower(command.Name), f.Name)
			}
			if _, argument := f.Tag.Lookup("arg"); argument {
				continue
			}
			long := f.Tag.Get("name")
			if long == "" {
				long = kebab(f.Name)
			}
			short := f.Tag.Get("short")
			if !strings.Contains(typed, "--"+long) && (short == "" || !strings.Contains(typed, " -"+short)) {
				t.Errorf("mc %s: --%s is typed in no story", strings.ToLower(command.Name), long)
			}
		}
	}
}

// kebab is a field's name as kong makes a flag of it.
func kebab(name string) string {
	var out strings.Builder
	for i, r := range name {
		if i > 0 && r >= 'A' && r <= 'Z' {
			out.WriteByte('-')
		}
		out.WriteRune(r)
	}
	return strings.ToLower(out.String())
}

// stories are the documents and scripts in which commands are typed.
func stories(t *testing.T) string {
	t.Helper()
	var all strings.Builder
	for _, pattern := range []string{"../../cmd/mc/tests/testdata/*.txt", "../../cmd/mc/tests/*_test.go", "../../docs/*.md", "../../docs/reference/*.md", "../../README.md"} {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: %d files, %v", pattern, len(files), err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			// The generated command reference names every flag.
			if !strings.HasPrefix(string(text), "<!-- Generated") {
				all.Write(text)
			}
		}
	}
	return all.String()
}

// tagged are the fields of a command that the command line can set, those of
// embedded structs included.
func tagged(command reflect.Type) (all []reflect.StructField) {
	for f := range command.Fields() {
		switch {
		case f.Anonymous && f.Type.Kind() == reflect.Struct:
			all = append(all, tagged(f.Type)...)
		case f.Tag != "" && f.Tag.Get("kong") != "-":
			all = append(all, f)
		}
	}
	return all
}

// typed type-checks the packages that declare flags. read reports whether one of them selects a field.
func typed(t *testing.T) (packages map[string]*types.Package, read func(types.Object) bool) {
	t.Helper()
	fset := token.NewFileSet()
	info := &types.Info{Selections: map[*ast.SelectorExpr]*types.Selection{}}
	c := types.Config{Importer: importer.ForCompiler(fset, "gc", exports(t))}
	packages = map[string]*types.Package{}
	for _, dir := range []string{".", "checkcmd", "cmdbase"} {
		sources, err := build.ImportDir(dir, 0)
		if err != nil {
			t.Fatal(err)
		}
		var files []*ast.File
		for _, name := range sources.GoFiles {
			file, err := parser.ParseFile(fset, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
		name := path.Join("mc/internal/cli", dir)
		if packages[name], err = c.Check(name, fset, files, info); err != nil {
			t.Fatal(err)
		}
	}
	// A field has one object in its own package, and another one in its importers.
	identity := func(o types.Object) string {
		at := fset.Position(o.Pos())
		return fmt.Sprint(filepath.Base(at.Filename), at.Line, o.Name())
	}
	selected := map[string]bool{}
	for _, s := range info.Selections {
		selected[identity(s.Obj())] = true
	}
	return packages, func(o types.Object) bool { return selected[identity(o)] }
}

// exports finds the compiled form of what this package imports.
func exports(t *testing.T) importer.Lookup {
	t.Helper()
	out, err := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		files[path] = file
	}
	return func(path string) (io.ReadCloser, error) { return os.Open(files[path]) }
}

// TestCodeOf holds the exit codes of errors.
func TestCodeOf(t *testing.T) {
	for _, tc := range []struct {
		err  error
		want judge.Code
	}{
		{exit.Usage("no such thing"), judge.Usage},
		{exit.IO(io.ErrShortWrite), judge.IO},
		{exit.Fault(&explorer.ModelError{Model: "m", Detail: "overflow"}), judge.Fault},
		{fmt.Errorf("t.json: %w", &explorer.ModelError{Model: "m", Detail: "panic: boo"}), judge.Fault},
		{fmt.Errorf("t.json: %w", &traces.Divergence{Step: 3}), judge.Fault},
		{&traces.FileError{Where: "line 1"}, judge.Usage},
		{errors.Join(exit.Usage("a"), exit.Usage("b")), judge.Usage},
	} {
		if got := exit.Code(tc.err); got != tc.want {
			t.Errorf("%v: code %d, want %d", tc.err, got, tc.want)
		}
	}
}
