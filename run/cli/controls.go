package cli

import (
	"fmt"

	"mc/internal/program"
	"mc/run/internal/check"
	"mc/run/registry"
	"mc/run/specfile"
	"mc/run/suite"
)

// planControls prepares the controls of p, or records why they do not apply.
// unresolved is a copy of p's spec with the flags applied.
func (c *checkCommand) planControls(w *world, p *plan, unresolved *specfile.Spec) (err error) {
	if !c.withControls || len(unresolved.Controls) == 0 {
		return nil
	}
	p.builtin, p.skipControls = w.isBuiltin(unresolved), c.whyNoControls(w, unresolved)
	if p.skipControls != "" {
		return nil
	}
	p.controls, err = check.ResolveControls(&w.Suite, unresolved, func(s *suite.Suite, spec *specfile.Spec) (registry.Entry, error) {
		return c.overrides.resolveIn(s, w.limits, spec)
	})
	return err
}

// whyNoControls returns the reason why the flags turn off the controls of s, or "".
func (c *checkCommand) whyNoControls(w *world, s *specfile.Spec) string {
	if len(c.Check) > 0 || c.asked() {
		return "flags select the properties"
	}
	// Commands that vary a built-in spec had their exit codes before that spec had controls.
	if (c.overrides.words() != "" || len(c.Expect) > 0) && w.isBuiltin(s) {
		return "flags change this built-in spec"
	}
	return ""
}

// isBuiltin reports whether s is a built-in spec or an exact copy of one.
func (w *world) isBuiltin(s *specfile.Spec) bool {
	file, ok := w.Specs.Path(w.Specs.Current(s.Name))
	if !ok {
		return false
	}
	builtin, err := w.Specs.Parse(file)
	return err == nil && builtin.Text == s.Text
}

// warnControlsUnchecked tells the author of a spec that this command does not run its controls.
func (w *world) warnControlsUnchecked(s *specfile.Spec) {
	if len(s.Controls) > 0 && !w.isBuiltin(s) {
		fmt.Fprintf(w.err, "mc: warning: the controls of %s were not checked; only %s runs controls\n", s.Name, program.Hint("mc check"))
	}
}
