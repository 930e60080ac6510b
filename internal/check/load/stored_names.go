package load

import (
	"maps"
	"slices"
	"strings"

	"mc/explorer"
	"mc/internal/check/suite"
	"mc/model/former"
)

// CurrentSpecName converts the name of a built-in spec in a stored file. It keeps other names.
func CurrentSpecName(specs suite.Specs, name string) string {
	for _, model := range former.Models() {
		if current, isFormer := former.Of(model).Specs[name]; isFormer {
			if _, isBuiltin := specs.Path(current); isBuiltin { // A program can have other built-in specs.
				return current
			}
		}
	}
	return name
}

// convertNames gives the spec and the constants in the note of a run their current names.
func (r *SavedRun) convertNames(specs suite.Specs) {
	if i := slices.Index(r.Args, r.File); i >= 0 {
		r.File = CurrentSpecName(specs, r.File)
		r.Args[i] = r.File
	}
	manifest, err := explorer.ReadRun(r.Dir)
	if err != nil {
		return // The search reports the error.
	}
	for _, model := range former.Models() {
		if manifest.Model != model && manifest.Model != "" { // The earliest manifests name no model.
			continue
		}
		table := former.Of(model)
		r.Args = convertArgs(table, r.Args, table.Renamed(manifest.Constants()))
		for i, name := range r.Corrections {
			r.Corrections[i] = table.Constant(name)
		}
	}
}

// convertArgs converts each option --set of a stored command line. The run had the given constants.
func convertArgs(table former.Table, args []string, constants map[string]string) (converted []string) {
	for i, arg := range args {
		assignment, isJoined := strings.CutPrefix(arg, "--set=")
		name, value, isAssignment := strings.Cut(assignment, "=")
		isSeparate := i > 0 && args[i-1] == "--set"
		isFormer := table.Constant(name) != name || table.Splits[name] != nil
		isSetting := isAssignment && (isJoined || isSeparate)
		if !isSetting || !isFormer {
			converted = append(converted, arg)
			continue
		}
		if isSeparate {
			converted = converted[:len(converted)-1]
		}
		set := map[string]string{table.Constant(name): value}
		table.Split(set, constants)
		for _, current := range slices.Sorted(maps.Keys(set)) {
			converted = append(converted, "--set", current+"="+value)
		}
	}
	return converted
}
