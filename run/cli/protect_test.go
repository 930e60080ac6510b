package cli

import (
	"reflect"
	"testing"
)

func TestCommandsWithOutputsAreProtected(t *testing.T) {
	var visit func(command reflect.Type)
	visit = func(command reflect.Type) {
		for _, field := range reflect.VisibleFields(command) {
			if _, isCommand := field.Tag.Lookup("cmd"); isCommand {
				visit(field.Type)
			}
			if field.Tag.Get("short") == "o" && !reflect.PointerTo(command).Implements(reflect.TypeFor[fileWriter]()) {
				t.Errorf("%s has -o but no files method", command)
			}
		}
	}
	visit(reflect.TypeFor[commands]())
}
