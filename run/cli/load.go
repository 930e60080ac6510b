package cli

import (
	"context"
	"errors"
	"fmt"
	"os"

	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
)

// plans loads every spec that the command line names and makes it ready to
// run. Nothing runs before all of them are in order.
func (c *checkCommand) plans(w *world) ([]plan, error) {
	loaded, err := c.load(w)
	if err == nil && c.selectSpecs != nil {
		if loaded, err = c.selectSpecs(loaded); err != nil {
			return nil, err
		}
	}
	failures := &loadErrors{problems: specfile.ProblemsOf(err)}
	if err != nil && failures.problems == nil {
		return nil, err
	}
	var plans []plan
	for _, s := range loaded {
		if err := c.overrides.apply(w, s); err != nil {
			return nil, err
		}
		c.looking.useCopies(s)
		s.Uncorrected = c.predatesReleaseTable()
		if err := refuseModule(s, "--widen", "raise their constants with --set"); err != nil && c.Widen {
			return nil, err
		}
		protectModule(s)
		p, unresolved := plan{spec: s}, s.Clone()
		var err error
		if p.entry, err = c.overrides.resolve(w, s); err == nil {
			err = c.planControls(w, &p, unresolved)
		}
		if errors.As(err, new(*codedError)) { // An output is one of the spec's files.
			return nil, err
		} else if err != nil {
			failures.add(s, err)
			continue
		}
		w.warnAbout(s)
		p.job = c.job(w, s)
		plans = append(plans, p)
	}
	failures.valid = plans
	if err := failures.orNil(); err != nil {
		return nil, err
	}
	return plans, c.searchFlags(w, plans)
}

// changed are the plans whose specs may have changed, where only these are asked for.
func (c *checkCommand) changed(w *world, plans []plan) (left []plan, err error) {
	if c.ChangedSince == "" {
		return plans, nil
	}
	var files []string
	for _, p := range plans {
		files = append(files, onDiskOnly(p.spec.File()))
	}
	changes := suite.Changes{Since: c.ChangedSince}
	source, err := changes.Source(context.Background(), files)
	switch {
	case err != nil:
		return nil, usage("--changed-since: %v", err)
	case source != "":
		fmt.Fprintf(w.err, "mc: checking all specs because the source file %s has changed since %s\n", source, c.ChangedSince)
		return plans, nil
	}
	for i, p := range plans {
		for _, file := range append([]string{files[i]}, p.spec.Sources...) {
			differs, err := changes.Changed(context.Background(), file)
			if err != nil {
				return nil, usage("--changed-since: %v", err)
			}
			if differs {
				left = append(left, p)
				break
			}
		}
	}
	c.narrowed = true
	fmt.Fprintf(w.err, "mc: %d of %d specs have changed since %s\n", len(left), len(plans), c.ChangedSince)
	return left, nil
}

// one is the single spec, no script, or the model without a spec, that a command
// is to do something with.
func one(w *world, do, spec, model string, o overrides) (plan, error) {
	check := &checkCommand{Model: model, overrides: o}
	if spec != "" {
		check.Specs = []string{spec}
	}
	if err := check.overrides.contradictions(); err != nil {
		return plan{}, err
	}
	plans, err := check.plans(w)
	switch {
	case err != nil:
		return plan{}, err
	case len(plans) != 1:
		return plan{}, usage("%s matches %d specs; name the one to %s", spec, len(plans), do)
	case plans[0].spec.Script() != nil:
		return plan{}, usage("%s is a script, which runs fixed steps instead of a search; run it with mc check", plans[0].spec.Name)
	}
	return plans[0], nil
}

func (c *checkCommand) job(w *world, s *specfile.Spec) registry.Job {
	o := c.options(w, s)
	if c.Dir != "" {
		o.Note, o.Warn = c.note(w, s), w.warnAboutRun
	}
	job := suite.Job(s, o, version())
	job.Minimize = c.Minimize
	return job
}

// load reads the specs, collecting the complaints about all of them. Those that
// are in order are there also if others are not.
func (c *checkCommand) load(w *world) ([]*specfile.Spec, error) {
	if n := c.looking; n != nil && n.Module != "" && n.Text == "" {
		return []*specfile.Spec{specfile.ForModule(n.copyOf(n.Module))}, nil
	}
	if specfile.IsModule(c.Model) {
		return w.Find(c.Model)
	}
	if c.Model != "" {
		return []*specfile.Spec{specfile.New(c.Model, specfile.Place{Flag: "--model " + c.Model})}, nil
	}
	if len(c.Specs) == 0 && c.Release != "" {
		name, err := w.releaseModel(c.Release)
		if err != nil {
			return nil, err
		}
		return []*specfile.Spec{specfile.New(name, specfile.Place{Flag: "--release " + c.Release})}, nil
	}
	if c.looking != nil && c.looking.Text != "" {
		spec, err := specfile.Parse(c.looking.File, []byte(c.looking.Text))
		return []*specfile.Spec{spec}, err
	}
	var all []*specfile.Spec
	var problems specfile.Problems
	for _, name := range c.Specs {
		found, err := c.find(w, name) // once: a pipe is not read again
		if err == nil {
			all = append(all, found...)
			continue
		}
		if model, set, ok := w.variant(name); ok && len(c.Specs) == 1 {
			c.Set = append([]string{set}, c.Set...)
			return []*specfile.Spec{specfile.New(model, specfile.Place{Flag: name})}, nil
		} else if ok {
			return nil, usage("%s is a protocol version, not a spec; check it separately, or apply it to a spec with --set %s", name, set)
		}
		if _, ok := w.Models.Find(name); ok {
			return nil, usage("%q is a model, not a spec; run mc check --model %s", name, name)
		}
		wrong := specfile.ProblemsOf(err)
		if wrong == nil {
			return nil, err
		}
		all, problems = append(all, found...), append(problems, wrong...)
	}
	return all, problems.Err()
}

// find returns the specs that a name selects. Only mc check takes the TLC
// configurations of a directory as specs.
func (c *checkCommand) find(w *world, name string) ([]*specfile.Spec, error) {
	if info, err := os.Stat(name); !c.allConfigs || err != nil || !info.IsDir() {
		return w.Find(name)
	}
	specs, unmatched, err := w.ReadAll(name)
	c.unmatched = append(c.unmatched, unmatched...)
	return specs, err
}

// variant is the model that has a variant of a name which no file has, with what
// --set would say to run it.
func (w *world) variant(name string) (model, set string, ok bool) {
	if _, err := os.Stat(name); err == nil {
		return "", "", false
	}
	for _, e := range w.Models {
		if key := e.Variants().Key(); key != "" {
			if _, err := e.Variants().Resolve(name); err == nil {
				return e.Name(), key + "=" + name, true
			}
		}
	}
	return "", "", false
}
