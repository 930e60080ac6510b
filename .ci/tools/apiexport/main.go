// Command apiexport prints the API of the module in a directory, in the format
// of apidiff -m -w. It type-checks the source instead of compiling it, which
// takes a fraction of the time.
package main

import (
	"archive/zip"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: apiexport DIRECTORY")
	}
	if err := export(os.Args[1]); err != nil {
		log.Fatalf("apiexport: %s: %v", os.Args[1], err)
	}
}

func export(dir string) error {
	config := &packages.Config{
		Dir:       dir,
		Env:       append(os.Environ(), "CGO_ENABLED=0"),
		Fset:      token.NewFileSet(),
		Mode:      packages.LoadAllSyntax | packages.NeedModule,
		ParseFile: parseDeclarations,
	}
	loaded, err := packages.Load(config, "./...")
	if err != nil {
		return err
	}
	packages.Visit(loaded, nil, func(p *packages.Package) {
		p.Errors = slices.DeleteFunc(p.Errors, isUnusedImport)
	})
	if len(loaded) == 0 || packages.PrintErrors(loaded) > 0 {
		return errors.New("cannot load the module")
	}
	for _, p := range loaded {
		adoptAliased(p.Types)
	}
	archive := zip.NewWriter(os.Stdout)
	entry, err := archive.Create("module")
	if err != nil {
		return err
	}
	if _, err := io.WriteString(entry, loaded[0].Module.Path); err != nil {
		return err
	}
	for _, p := range loaded {
		// No program can import a package that has only tests.
		if p.Name == "main" || len(p.GoFiles) == 0 || strings.Contains(p.PkgPath+"/", "/internal/") {
			continue
		}
		if entry, err = archive.Create(p.PkgPath + ".x"); err != nil {
			return err
		}
		if err := gcexportdata.Write(entry, config.Fset, p.Types); err != nil {
			return err
		}
	}
	return archive.Close()
}

// parseDeclarations parses a file without its function bodies, which do not affect
// the API. Each body becomes an endless loop, which is valid for every signature.
func parseDeclarations(fset *token.FileSet, name string, source []byte) (*ast.File, error) {
	file, err := parser.ParseFile(fset, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil {
			function.Body.List = []ast.Stmt{&ast.ForStmt{Body: &ast.BlockStmt{}}}
		}
	}
	return file, nil
}

// isUnusedImport recognizes the error that the removal of function bodies causes.
func isUnusedImport(err packages.Error) bool {
	return strings.Contains(err.Msg, " imported ") && strings.HasSuffix(err.Msg, " and not used")
}

// adoptAliased makes pkg declare the types that it only aliases from its own internal
// packages. apidiff compares a type from another package by name alone, so it would
// report a renamed type as incompatible and miss a removed field or method.
func adoptAliased(pkg *types.Package) {
	var objects []types.Object
	for _, name := range pkg.Scope().Names() {
		object := pkg.Scope().Lookup(name)
		if alias, ok := object.Type().(*types.Alias); ok && alias.Obj() == object && object.Exported() {
			named, ok := alias.Rhs().(*types.Named)
			if ok && named.Obj().Pkg() != nil && isOwnInternal(pkg.Path(), named.Obj().Pkg().Path()) {
				object = named.Obj()
				*named.Obj() = *types.NewTypeName(object.Pos(), pkg, name, named.Origin())
				*alias = *types.NewAlias(named.Obj(), named) // Uses of the alias now refer to the adopted type.
			}
		}
		objects = append(objects, object)
	}
	// A scope cannot replace an object, and other types point to pkg, so pkg is rebuilt in place.
	imports := pkg.Imports()
	*pkg = *types.NewPackage(pkg.Path(), pkg.Name())
	for _, object := range objects {
		pkg.Scope().Insert(object)
	}
	pkg.SetImports(imports)
	pkg.MarkComplete()
}

// isOwnInternal reports whether other is an internal package of pkg or of its parent
// directory. The internal packages at the root of the module belong to no package.
func isOwnInternal(pkg, other string) bool {
	parent := path.Dir(pkg)
	return strings.HasPrefix(other, pkg+"/internal/") || strings.Contains(parent, "/") && strings.HasPrefix(other, parent+"/internal/")
}
