package kafka

import (
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"regexp"
	"testing"
)

// TestAliasesListTheirFields checks that the comment of each struct alias names every field,
// because go doc does not show the fields of an alias.
func TestAliasesListTheirFields(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "state.go", nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	comments := map[string]string{}
	for _, declaration := range file.Decls {
		if d, ok := declaration.(*ast.GenDecl); ok && d.Tok == token.TYPE {
			comments[d.Specs[0].(*ast.TypeSpec).Name.Name] = d.Doc.Text()
		}
	}
	for alias, value := range map[string]any{
		"State": State{}, "Controller": Controller{}, "Broker": Broker{}, "Log": Log{}, "Remote": Remote{},
		"Change": Change{}, "Alter": Alter{}, "Response": Response{}, "News": News{}, "Decided": Decided{},
		"Reader": Reader{}, "Tier": Tier{}, "Ghosts": Ghosts{}, "Used": Used{},
	} {
		for field := range reflect.TypeOf(value).Fields() {
			if field.IsExported() && !regexp.MustCompile(`\b`+field.Name+`\b`).MatchString(comments[alias]) {
				t.Errorf("the comment of %s in state.go omits the field %s", alias, field.Name)
			}
		}
	}
}
