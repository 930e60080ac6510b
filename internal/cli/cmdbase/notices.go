package cmdbase

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/builtin"
	"mc/internal/base/filetree"
	"mc/internal/base/program"
	"mc/internal/base/sourcefs"
	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/check/tlaload"
	"mc/internal/cli/exit"
	"mc/internal/cli/starter"
	"mc/internal/cli/suggest"
	"mc/model/transition"
)

// AnnounceNames reports what each name on the command line selected, unless that is
// evident or the result ends with a pointer for that name.
func (env *Environment) AnnounceNames(l *load.Loader, targets []load.Target) {
	for _, t := range targets {
		if t.Scenario != nil {
			return // The result names the mode or release.
		}
		if slices.Contains(l.Names, t.Spec.Name) && env.PointerToLoss(t.Spec.Name) == "" {
			env.announceOtherMeanings(t.Spec)
		}
	}
	for _, name := range l.Names {
		if _, err := sourcefs.Stat(name); err == nil {
			continue
		}
		if _, exact := env.Specs.Path(name); !exact && env.PointerToLoss(name) == "" {
			env.announceTopic(l, name)
		}
	}
}

// PointerToLoss returns a line that leads from the name of a mode's proposal to
// the spec of the loss that the proposal fixed. It returns "" for any other name.
func (env *Environment) PointerToLoss(name string) string {
	catalog := env.Modes()
	if catalog == nil || filetree.Existing(name) != "" {
		return ""
	}
	spec := strings.ToLower(name) + "-data-loss"
	for _, m := range catalog.Modes {
		if !strings.EqualFold(m.Ref, name) {
			continue
		}
		if _, exists := env.Specs.Path(spec); exists {
			return fmt.Sprintf("For the loss that %s fixed: %s\n", m.Ref, suggest.Command("check", spec))
		}
	}
	return ""
}

// announceTopic reports what a ticket, KIP or protocol version selected.
func (env *Environment) announceTopic(l *load.Loader, name string) {
	if _, renamed := env.Specs.Former(name); renamed {
		return // Loading the spec reported its new name.
	}
	if found, _ := l.Suite.Find(name); len(found) == 1 && specfile.IsModule(found[0].Model) {
		return
	} else if len(found) == 1 {
		fmt.Fprintf(env.Err, "mc: %s selects the built-in spec %s\n", name, found[0].Name)
	} else if len(found) > 1 {
		fmt.Fprintf(env.Err, "mc: %s selects the %d built-in specs that refer to it\n", name, len(found))
	} else if model, set, ok := l.ProtocolVersion(name); ok {
		fmt.Fprintf(env.Err, "mc: %s is a protocol version; checking --model %s --set %s\n", name, model, set)
	}
}

// announceOtherMeanings says what else the name of a built-in spec can mean, apart from the spec's own model.
func (env *Environment) announceOtherMeanings(spec *specfile.Spec) {
	var chosen string
	var others []string
	for _, s := range env.Senses(spec.Name) {
		switch {
		case s.Spec == spec.Name:
			chosen = s.Is
		case s.Ref == "" && s.Model != spec.Model:
			others = append(others, s.Is+"; to check that instead, run "+CommandFor(s))
		}
	}
	if chosen != "" && len(others) > 0 {
		env.Notify(fmt.Sprintf("using %s. The name %s can also mean %s", chosen, spec.Name, strings.Join(others, ", and ")))
	}
}

// WarnControlsUnchecked tells the author of a spec that this command does not run its controls or its grid.
func (env *Environment) WarnControlsUnchecked(s *specfile.Spec) {
	if len(s.Controls) > 0 && !load.OriginOf(env.Specs, s).IsBuiltin() {
		env.Warnings.Warnf("the controls of %s were not checked; only %s runs controls", s.Name, program.Hint("mc check"))
	}
	if len(s.Grid) > 0 {
		env.Warn(fmt.Sprintf("the grid of %s was not checked; only %s searches a grid", s.Name, program.Hint("mc check")))
	}
}

// WarnOfEditedCopy warns that a command uses a built-in model, if the project has an edited copy of the module.
func (env *Environment) WarnOfEditedCopy(command string) {
	catalog, err := load.Host{Suite: env.Suite}.ModuleModes()
	if err != nil {
		return
	}
	for _, target := range []string{starter.SpecDir, "."} {
		file := filetree.Existing(filepath.Join(target, catalog.Model))
		if command == "simulate" { // It takes one spec.
			target = file
		}
		if tlaload.EditedModule(env.Specs.Files, []string{file}) != "" {
			env.Warn(fmt.Sprintf("this result is for a built-in model, not for your edited %s; for that, run %s", file, suggest.Command(command, target)))
			return
		}
	}
}

// WarnIfBuiltin is WarnOfEditedCopy if a target is a mode or a built-in module.
func (env *Environment) WarnIfBuiltin(command string, targets []load.Target) {
	if slices.ContainsFunc(targets, func(t load.Target) bool { return t.IsQuestion() || builtin.Is(t.Spec.Model) }) {
		env.WarnOfEditedCopy(command)
	}
}

// addHint is exit.AddHint. It also says where to get the configuration of a copy of the built-in module.
func (env *Environment) addHint(err error) error {
	catalog, missing := load.Host{Suite: env.Suite}.ModuleModes()
	isCopy := func(arg string) bool { return sourcefs.Base(arg) == catalog.Model }
	if transition.NeedOf(err) == transition.NeedsConfig && missing == nil && slices.ContainsFunc(env.Args, isCopy) {
		err = fmt.Errorf("%w\n  hint: %s writes this module with its configuration and its specs", err, suggest.Command("init", "--module"))
	}
	return exit.AddHint(err)
}

// CommandFor is the command that asks for one of the things that a name means.
func CommandFor(s suite.Sense) string {
	switch {
	case s.Spec != "":
		return program.Hint("mc check ") + s.Spec
	case s.Set != "":
		return program.Hint("mc check --model ") + s.Model + " --set " + s.Set
	case s.Model != "":
		return program.Hint("mc check --model ") + s.Model
	}
	if number, is := strings.CutPrefix(s.Ref, suite.Proposals+"-"); is {
		return program.Hint("mc list specs --kip ") + number
	}
	return program.Hint("mc list specs --ticket ") + s.Ref
}
