package load

// This file converts the runs of releases up to 24e6c0f3, which stored a command line. It keeps no
// verdict: the engine recomputes the states of another build.

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/explorer"
	"mc/internal/check/modes"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/report/warning"
	"mc/model/former"
)

// earlierNote is the note of such a run. Each release added the fields from its own one on.
type earlierNote struct {
	Args           []string
	File, Text     string
	Module, Config string

	Corrected   bool           // after f4025b4
	Parameters  map[string]int // after 8bd68332
	Corrections []string       // after 6047b585; the switches that mc turned on
	Typed       bool           // after ae62ed74
	AsWritten   bool           `json:"as_written"` // after 24e6c0f3
}

func (h Host) convertRun(dir, text string, manifest *explorer.SavedRun, parse func(args []string) *Request) *SavedRun {
	var note earlierNote
	if json.Unmarshal([]byte(text), &note) != nil || len(note.Args) == 0 {
		note = earlierNote{Corrected: manifest.Model != ""}
	}
	note.convertNames(h.Suite.Specs, manifest)
	run := &SavedRun{Format: savedRunFormat, Dir: dir, File: note.File, Text: note.Text, Module: note.Module, Config: note.Config,
		Reading: Reading{Lenient: !note.AsWritten, Literal: !note.Typed, Uncorrected: !note.Corrected, Builtin: manifest.BuiltinRelease,
			predicatesAreAList: true}}
	if len(note.Args) == 0 {
		return run
	}
	request := parse(note.Args)
	if request == nil {
		return run
	}
	run.Request = newSavedRequest(*request)
	today, isGoModel := h.resolveRun(run)
	if !isGoModel { // The engine identifies a TLA+ module by its files.
		return run
	}
	run.Question, run.Defaults = questionOf(today), note.defaults(today)
	h.keepFormerDefaults(run, manifest.Constants())
	if then, isValid := h.resolveRun(run); isValid {
		run.Question = questionOf(then)
	}
	if s := today.Scenario; today.IsQuestion() {
		for _, p := range s.Catalog.Parameters {
			// The run has fallen back to a smaller search, so the command may have either size.
			if saved, isKnown := note.Parameters[p.Name]; isKnown && saved != s.Values[p.Name] {
				delete(run.Question.Constants, p.Constant)
				run.Question.hasEitherSize = true
			}
		}
	}
	return run
}

// resolveRun loads the spec of a run, unless it is invalid or checks a TLA+ module.
func (h Host) resolveRun(run *SavedRun) (Target, bool) {
	h.Warnings, h.Notify, h.Suite.Renamed = new(warning.Log), func(string) {}, func(string, string) {}
	request := run.Restore()
	request.Search.Dir = run.Dir // Only the job of a saved search gets an identity.
	l := New(h, request)
	found, err := l.Find()
	if err != nil || len(found.Targets) != 1 || specfile.IsModule(found.Targets[0].Spec.Model) {
		return Target{}, false
	}
	t, err := l.One(context.Background(), "resume")
	return t, err == nil
}

// defaults returns the constants that mc has chosen for a target, and for which the run has other values.
func (n earlierNote) defaults(today Target) map[string]string {
	defaults := map[string]string{}
	values, plain := modes.Values(today.Entry, today.Job.Set), modes.Values(today.Entry, nil)
	turnedOn := today.Entry.Profile(nil).ImpliedSwitches(today.Job.Set)
	for _, s := range slices.Concat(modes.OnDemand(today.Entry)) {
		if today.Spec.Set[s.Name] == s.Value {
			turnedOn = append(turnedOn, s.Name)
		}
	}
	if s := today.Scenario; today.IsQuestion() {
		for _, fix := range s.Catalog.Corrections {
			if values[fix.Affects.Name] == fix.Affects.Value {
				turnedOn = append(turnedOn, fix.Name)
			}
		}
		smaller := s.Smaller() // Its sizes were the defaults.
		for _, p := range s.Catalog.Parameters {
			if n.Parameters == nil && smaller != nil && smaller.Values[p.Name] != s.Values[p.Name] {
				defaults[p.Constant] = strconv.Itoa(smaller.Values[p.Name])
			}
		}
	}
	for _, name := range turnedOn {
		isChosen := !slices.Contains(today.Written, name) && values[name] != plain[name]
		if isChosen && !slices.Contains(n.Corrections, name) {
			defaults[name] = plain[name]
		}
	}
	return defaults
}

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

// convertNames gives the spec and the constants in a note their current names.
func (n *earlierNote) convertNames(specs suite.Specs, manifest *explorer.SavedRun) {
	if i := slices.Index(n.Args, n.File); i >= 0 {
		n.File = CurrentSpecName(specs, n.File)
		n.Args[i] = n.File
	}
	for _, model := range former.Models() {
		if manifest.Model != model && manifest.Model != "" { // The earliest manifests name no model.
			continue
		}
		table := former.Of(model)
		n.Args = convertArgs(table, n.Args, table.Renamed(manifest.Constants()))
		for i, name := range n.Corrections {
			n.Corrections[i] = table.Constant(name)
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
