package specfile

import "github.com/goccy/go-yaml/ast"

// Control is a change of constants under which the check of a spec must fail.
// It shows that the spec's bounds are large enough to detect a bug.
type Control struct {
	Name string
	Set  map[string]string // replaces values of the spec

	// Variant is the key that names a variant of the model, if the control has one.
	Variant Variant

	// Violates names the properties that must all fail. If it is nil, any one suffices.
	Violates []string
}

// controls reads a mapping from names to controls.
func controls(to *[]Control) reader {
	return func(d *decoder, path string, n ast.Node) {
		before := len(d.problems)
		d.entries(path, n, func(path, name string, at, value ast.Node) {
			if !nameForm.MatchString(name) {
				d.complain(at, "%q is not a valid name; use lower-case letters, digits and hyphens", name)
			}
			*to = append(*to, d.control(path, name, value))
			d.spec.places[path] = d.place(at)
		})
		if _, isMap := n.(ast.MapNode); !isMap {
			d.problems[before].Message += "; give each control a name, as in controls: {no-fix: {set: {NAME: VALUE}}}"
		}
	}
}

func (d *decoder) control(path, name string, n ast.Node) Control {
	c, before := Control{Name: name, Set: map[string]string{}}, len(d.problems)
	d.entries(path, n, func(path, key string, at, value ast.Node) {
		word, isScalar := text(value)
		switch {
		case key == "set":
			constants(c.Set)(d, path, value)
		case key == "violates" && isScalar:
			c.Violates = []string{word}
		case key == "violates":
			if list(&c.Violates)(d, path, value); c.Violates != nil && len(c.Violates) == 0 {
				d.complain(value, "%s is empty; name a property, or remove the key", path)
			}
		case isScalar && c.Variant.Constant == "": // Only the model knows its key for variants.
			c.Variant = Variant{key, word}
		default:
			d.complain(at, "unknown key %q; a control has the keys set and violates, and the model's version", key)
		}
	})
	if len(d.problems) == before && len(c.Set) == 0 && c.Variant.Constant == "" {
		d.complain(n, "control %s changes nothing; add the constants that turn the fix off under set", name)
	}
	return c
}
