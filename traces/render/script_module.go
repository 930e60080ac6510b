package render

// This file writes the parts of a script that are specific to a TLA+ module.

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/sourcefs"
	"mc/internal/base/tlatext"
	"mc/model/schedule"
	"mc/traces"
	"mc/traces/tell"
)

// moduleKeys returns the lines that name the files of a specification in a script that is in dir.
func moduleKeys(s *traces.Source, dir string) string {
	if found, err := s.Find(); err == nil { // Otherwise the user must put the files in the recorded places.
		s = found
	}
	relative := func(file string) string {
		if builtin.Is(file) {
			return file
		}
		file = filepath.Join(filetree.RealPath(filepath.Dir(file)), filepath.Base(file))
		if path, err := filepath.Rel(filetree.RealPath(filepath.Clean(dir)), file); err == nil {
			file = path
		}
		return filepath.ToSlash(file)
	}
	text := "model: " + bare(relative(s.Module)) + "\n"
	if isDefault := s.Config == strings.TrimSuffix(s.Module, sourcefs.Ext(s.Module))+".cfg"; s.Config != "" && s.Config != s.Module && !isDefault {
		text += "config: " + bare(relative(s.Config)) + "\n"
	}
	var library []string
	for _, path := range s.Library {
		library = append(library, relative(path))
	}
	if library != nil {
		text += "library: [" + quoted(library) + "]\n"
	}
	return text
}

// selections returns the given expectations, or else ones for every variable of each state.
func selections(f *traces.File, given [][]schedule.Want) ([][]schedule.Want, error) {
	if given != nil || len(f.Steps) > maxScriptSteps {
		return given, nil
	}
	all := make([][]schedule.Want, f.States())
	for i := range all {
		values, err := f.Variables(i)
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(values)) {
			all[i] = append(all[i], schedule.Want{Key: name, Values: []string{values[name]}})
		}
	}
	return all, nil
}

// countKeys returns an upper bound on the YAML keys of some expectations.
func countKeys(selections [][]schedule.Want) (keys int) {
	for _, wants := range selections {
		keys += min(len(wants), 1) + 2*len(wants)
	}
	return keys
}

// moduleCommands returns the items of the list of steps.
func moduleCommands(f *traces.File, selections [][]schedule.Want) string {
	var out strings.Builder
	expect := func(state int) {
		if state < len(selections) && selections[state] != nil {
			fmt.Fprintf(&out, "    expect: %s\n", mapping(selections[state]))
		}
	}
	if len(f.Steps) == 0 || selections != nil && selections[0] != nil {
		out.WriteString("  - look:\n")
		expect(0)
	}
	for i, step := range f.Steps {
		fmt.Fprintf(&out, "  - do: %s\n", label(step.Action))
		expect(i + 1)
	}
	for _, sentence := range tell.Loop(f) {
		fmt.Fprintf(&out, "  # %s\n", sentence)
	}
	return out.String()
}

// mapping returns expectations in YAML's flow style. The entries of one variable must be adjacent.
func mapping(wants []schedule.Want) string {
	var items []string
	for len(wants) > 0 {
		var entries []string
		w := wants[0]
		for ; len(wants) > 0 && wants[0].Key == w.Key; wants = wants[1:] {
			entries = append(entries, scalar(wants[0].Of)+": "+scalar(wants[0].Values[0]))
		}
		value := scalar(w.Values[0])
		if w.Of != "" {
			value = "{" + strings.Join(entries, ", ") + "}"
		}
		items = append(items, scalar(w.Key)+": "+value)
	}
	return "{" + strings.Join(items, ", ") + "}"
}

// scalar returns a TLA+ value or name as a YAML scalar.
func scalar(text string) string {
	if tlatext.IsInteger(text) || tlatext.IsModelValue(text) && !strings.EqualFold(text, "null") {
		return text
	}
	return quote(text)
}

// label returns the label of an action as a YAML scalar outside the flow style.
func label(text string) string {
	if strings.Contains(text, ": ") || strings.Contains(text, " #") || strings.EqualFold(text, "null") || strconv.Quote(text) != `"`+text+`"` {
		return quote(text)
	}
	return text
}

// quote prefers single quotes for a text that has a TLA+ string.
func quote(text string) string {
	if strings.Contains(text, `"`) && !strings.ContainsFunc(text, func(r rune) bool { return r == '\'' || !strconv.IsPrint(r) }) {
		return "'" + text + "'"
	}
	return strconv.Quote(text)
}
