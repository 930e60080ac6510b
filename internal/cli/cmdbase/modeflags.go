package cmdbase

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/alecthomas/kong"

	"mc/internal/check/load"
	"mc/internal/check/modes"
	"mc/internal/cli/exit"
	"mc/internal/cli/suggest"
)

// This file declares the flags that a program's modes supply.

// SingleMode is the --mode flag of a command that takes one mode.
type SingleMode string

// Decode refuses a second mode, which would otherwise replace the first one without notice.
func (m *SingleMode) Decode(ctx *kong.DecodeContext) error {
	var name string
	if err := ctx.Scan.PopValueInto("mode", &name); err != nil {
		return err
	}
	if *m != "" && !strings.EqualFold(string(*m), name) {
		return fmt.Errorf("cannot use both %s and %s; remove one of them, or run %s", *m, name, suggest.Command("compare", string(*m), name))
	}
	*m = SingleMode(name)
	return nil
}

// RequireOneRelease refuses a command line in which the last --release replaces a different one.
func RequireOneRelease(args []string, last string) error {
	for i, arg := range args {
		name, found := strings.CutPrefix(arg, "--release=")
		if i > 0 && args[i-1] == "--release" {
			name, found = arg, true
		}
		if found && name != last {
			return exit.Usage("--release: cannot use both %s and %s; remove one of them, or run %s", name, last, suggest.Command("compare", name, last))
		}
	}
	return nil
}

// ParameterFlags has one flag for each parameter of the modes.
type ParameterFlags struct{ kong.Plugins }

// RefuseModes returns an error if the comma-separated versions of a flag include the name of a mode.
func (env *Environment) RefuseModes(flag, versions string) error {
	for name := range strings.SplitSeq(versions, ",") {
		if err := (load.Host{Suite: env.Suite, OptionPrefix: "--"}).RefuseMode(flag+" "+versions, name); err != nil {
			return exit.Usage("%v", err)
		}
	}
	return nil
}

// Modes returns the program's modes, or nil. A command that needs them reports why they are missing.
func (env *Environment) Modes() *modes.Catalog {
	catalog, _, _ := load.Host{Suite: env.Suite}.Modes()
	return catalog
}

// WithDefaultMode selects the default mode if a request has settings but nothing to apply them to.
// If a setting names a version, it selects the modes' model instead, because a mode turns off that version's bugs.
func (env *Environment) WithDefaultMode(req load.Request) load.Request {
	if !SelectsNothing(req) || len(req.Set) == 0 {
		return req
	}
	catalog, entry, err := load.Host{Suite: env.Suite}.Modes()
	if err != nil {
		return req // The program has no modes, so the request still needs a spec.
	}
	set, _ := load.ParseAssignments("", req.Set) // The loader reports an invalid assignment.
	if set["release"] != "" || set[entry.Variants().Key()] != "" {
		req.Model = catalog.Model
	} else {
		req.Question = new(modes.Question)
	}
	return req
}

// declareModeFlags adds the flags of the parameters to the commands of a grammar.
func (env *Environment) declareModeFlags(grammar any) {
	catalog := env.Modes()
	if catalog == nil {
		return
	}
	var fields []reflect.StructField
	for i, p := range catalog.Parameters {
		tag := fmt.Sprintf(`name:%q help:%q placeholder:"N" parameter:""`, p.Name, p.Help)
		if p.Aliases != nil {
			tag += fmt.Sprintf(" aliases:%q", strings.Join(p.Aliases, ","))
		}
		fields = append(fields, reflect.StructField{Name: fmt.Sprint("P", i), Type: reflect.TypeFor[*int](), Tag: reflect.StructTag(tag)})
	}
	declareParameters(reflect.ValueOf(grammar).Elem(), reflect.StructOf(fields))
}

// declareParameters gives the flags to each command below parent that embeds ParameterFlags.
func declareParameters(parent reflect.Value, flags reflect.Type) {
	for field, command := range parent.Fields() {
		if _, isCommand := field.Tag.Lookup("cmd"); !isCommand {
			continue
		}
		if c, ok := command.Addr().Interface().(interface{ declare(reflect.Type) }); ok {
			c.declare(flags)
		}
		declareParameters(command, flags)
	}
}

func (f *ParameterFlags) declare(flags reflect.Type) {
	f.Plugins = kong.Plugins{reflect.New(flags).Interface()}
}

// Values returns the parameters that the command line sets.
func (f ParameterFlags) Values() map[string]int {
	values := map[string]int{}
	for _, flags := range f.Plugins {
		for field, value := range reflect.ValueOf(flags).Elem().Fields() {
			if !value.IsNil() {
				values[field.Tag.Get("name")] = int(value.Elem().Int())
			}
		}
	}
	return values
}
