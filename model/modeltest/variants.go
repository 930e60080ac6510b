package modeltest

import "mc/model"

// ConformVariants checks the protocol versions in template.Variants, and reports mistakes with
// t.Errorf. Each version must have a unique name. A version outside the first family must modify a
// member of that family. Each version must give valid values to existing constants, and its model
// must build. ConformVariants does not build a version that has a template of its own.
func ConformVariants[S comparable](t TB, template *model.Template[S]) {
	t.Helper()
	v := template.Variants
	if v == nil || len(v.Families) == 0 {
		t.Errorf("%s has no variants", template.Name)
		return
	}
	seen := map[string]bool{}
	for i, f := range v.Families {
		for _, one := range f.List {
			if one.Name == "" || seen[one.Name] {
				t.Errorf("%s: variant name %q is empty or used twice", template.Name, one.Name)
			}
			seen[one.Name] = true
			if base, in, _ := v.Find(one.Of); (i == 0) != (one.Of == "") || i > 0 && (base.Name == "" || in.Name != v.Families[0].Name) {
				t.Errorf("%s: variant %s has Of %q; Of must be empty in the first family and must name a member of the first family elsewhere", template.Name, one.Name, one.Of)
			}
			if (one.Model == "") != (v.Constant != "") {
				t.Errorf("%s: variant %s has Model %q, and Variants.Constant is %q; set exactly one of them", template.Name, one.Name, one.Model, v.Constant)
			}
			if one.Model == "" {
				conformVariant(t, template, one)
			}
		}
	}
}

// conformVariant checks the values of a variant that a constant names.
func conformVariant[S comparable](t TB, template *model.Template[S], one model.Variant) {
	t.Helper()
	set := map[string]string{template.Variants.Constant: one.Name}
	if _, _, err := template.Build(set); err != nil {
		t.Errorf("%s: variant %s: %v", template.Name, one.Name, err)
		return
	}
	list, err := template.Constants(set)
	if err != nil {
		t.Errorf("%s: variant %s: %v", template.Name, one.Name, err)
	}
	known := map[string]model.Constant{}
	for _, c := range list {
		known[c.Name] = c
	}
	for name, value := range one.Set {
		c, ok := known[name]
		if !ok {
			t.Errorf("%s: variant %s sets the unknown constant %s", template.Name, one.Name, name)
			continue
		}
		if value == model.NotApplicable {
			continue
		}
		if _, err := c.Parse(value); err != nil {
			t.Errorf("%s: variant %s: %v", template.Name, one.Name, err)
		} else if c.Default != value {
			t.Errorf("%s: variant %s sets %s to %s, but the default there is %s", template.Name, one.Name, name, value, c.Default)
		}
	}
}
