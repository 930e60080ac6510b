package web

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"mc/internal/forensics/assess"
	"mc/model"
	"mc/traces"
)

var errNoForm = errors.New("this program does not support cluster assessment; explore a model instead")

// form is what a cluster can be asked about.
func (e *Engine) form() (*Form, error) {
	if e.know == nil {
		return nil, errNoForm
	}
	f := &Form{Releases: e.releases(), Settings: []FormSetting{}, Survive: e.know.Usual(), Assumed: map[string]map[string]string{}}
	for _, s := range e.know.Settings {
		one := FormSetting{Name: s.Names[0], Doc: s.Ask, Default: s.Usual, Choices: slices.Sorted(maps.Keys(s.Values))}
		f.Settings = append(f.Settings, one)
	}
	constants, err := e.know.Entry.Constants(nil)
	if err != nil {
		return nil, err
	}
	for _, event := range e.know.Events {
		if i := slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == event.Budget }); i >= 0 {
			f.Faults = append(f.Faults, FormFault{event.Name, constants[i].Doc, event.Usual})
		}
	}
	for _, release := range f.Releases {
		if f.Assumed[release], err = e.know.Assumed(release); err != nil {
			return nil, err
		}
	}
	return f, nil
}

// assess looks for what can happen to a cluster.
func (e *Engine) assess(ctx context.Context, q Question, progress func(Progress)) (*Assessed, error) {
	if e.know == nil {
		return nil, errNoForm
	}
	survive, err := e.know.Survives(q.Cluster.Survive)
	if err != nil {
		return nil, err
	}
	setups, err := e.know.Setups(q.Cluster.inputs())
	if err != nil {
		return nil, err
	}
	setup := setups[0]
	if len(setups) > 1 {
		setup.Warnings = append(setup.Warnings, "The file describes several topic configurations, and this page assesses only one. Run mc assess to see them all.")
	}
	began := time.Now()
	answer, err := assess.Run(ctx, e.know, setup, assess.Options{Survive: survive, Workers: e.Workers, Memory: e.Memory,
		Timeout: time.Duration(q.Limits.Seconds * float64(time.Second)), States: q.Limits.States, Brief: q.Cluster.Brief, Command: e.Command,
		Progress: func(text string) { progress(Progress{Seconds: time.Since(began).Seconds(), Doing: text}) }})
	if err != nil {
		return nil, err
	}
	e.reword(answer)
	a := &Assessed{Answer: answer, Opens: []Opening{}}
	for i := range answer.Found {
		a.Opens = append(a.Opens, e.opening(answer.Found[i].Trace()))
	}
	return a, nil
}

// reword replaces the constant names and conditions in an answer's notes by display text.
func (e *Engine) reword(answer *assess.Answer) {
	constants, _ := e.know.Entry.Constants(answer.Setup.Set) // the assessment ran with these values
	for i, note := range answer.Skipped {
		if note.Need != "" {
			answer.Skipped[i].Why = "this risk exists only if " + conditionText(constants, note.Need)
		}
	}
}

// inputs returns the form's file, and its settings, which override the file.
func (c *Cluster) inputs() assess.Inputs {
	in := assess.Inputs{Release: c.Release}
	if c.File != "" {
		in.Files = []assess.File{{Name: "properties file", Data: []byte(c.File)}}
	}
	for _, name := range slices.Sorted(maps.Keys(c.Settings)) {
		if value := c.Settings[name]; value != "" {
			in.Settings = append(in.Settings, assess.Given{Name: name, Value: value})
		}
	}
	return in
}

// opening is where the story of a trace is shown; it has no place if the trace cannot be
// taken again.
func (e *Engine) opening(f *traces.File) Opening {
	if f == nil {
		return Opening{}
	}
	open, err := e.openSteps(f)
	if err != nil {
		return Opening{}
	}
	return *open
}

// releases lists every release that can be assessed, oldest first. It includes the
// releases that the model defines as variations of another release.
func (e *Engine) releases() []string {
	if len(e.know.Releases()) == 0 {
		return nil
	}
	families := e.know.Entry.Variants().Families
	return namesOfFamily(families[len(families)-1])
}
