package listing

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"mc/internal/check/registry"
	"mc/model"
	"mc/model/profile/wording"
)

// variantRow is a variant with what it changes in the one before it, or in the
// one that it varies.
type variantRow struct {
	Name    string            `json:"name"`
	Of      string            `json:"of,omitempty"` // what it varies
	Ref     string            `json:"ref,omitempty"`
	Doc     string            `json:"doc,omitempty"`
	Subject string            `json:"subject"` // what it is a variant of
	Changes map[string]string `json:"changes"`
}

// table is the variants of one model, with the constants that they differ in.
type table struct {
	*model.Variants
	constants []model.Constant
	words     *wording.Vocabulary
}

// tables are those of models, each once; of the family of that name, or all.
func tables(models registry.Models, family string) (out []table, err error) {
	for _, e := range models {
		v := e.Variants()
		_, has := v.Family(family)
		if v == nil || family != "" && !has || slices.ContainsFunc(out, func(t table) bool { return t.Variants == v }) {
			continue
		}
		constants, err := e.Constants(nil)
		if err != nil {
			return nil, err
		}
		out = append(out, table{v, constants, e.Words()})
	}
	return out, nil
}

// listVariants lists the variants of the models that have a family of that
// name, or of all models.
func listVariants(family string) func(models registry.Models, f *Filter) (Listing, error) {
	return func(models registry.Models, f *Filter) (out Listing, err error) {
		all, err := tables(models, family)
		if err != nil {
			return Listing{}, err
		}
		rows := []variantRow{}
		for i, t := range all {
			if i > 0 {
				out.Page.heading("")
			}
			if len(all) > 1 {
				out.Page.heading(t.Subject)
			}
			rows = append(rows, t.show(&out.Page, f)...)
		}
		out.Rows, out.Left = rows, len(rows)
		return out, nil
	}
}

func (t table) row(one model.Variant) variantRow {
	row := variantRow{one.Name, one.Of, one.Ref, one.Doc, t.Subject, map[string]string{}}
	if one.Of != "" {
		maps.Copy(row.Changes, one.Set)
		return row
	}
	for _, c := range t.Changes(one.Name, t.constants) {
		if c.Now != model.NotApplicable { // that it has no meaning any more is what another change brings
			row.Changes[c.Name] = c.Now
		}
	}
	return row
}

// show puts the variants that a filter keeps on a page, and says which they are.
func (t table) show(p *Page, f *Filter) (rows []variantRow) {
	for i, family := range t.Families {
		var kept []variantRow
		for _, one := range family.List {
			if row := t.row(one); f.keeps([]string{row.Ref}, slices.Concat(lines(row.Changes), lines(row.Changes), []string{row.Name, row.Of, row.Doc})...) {
				kept = append(kept, row)
			}
		}
		if i > 0 && len(kept) > 0 {
			p.heading("")
			p.heading(strings.ToUpper(family.Name[:1]) + family.Name[1:] + ", as mc models them:")
		}
		for _, row := range kept {
			if i > 0 {
				t.showBasedOn(p, row.Name, "protocol version "+row.Of, row.Changes, "")
				continue
			}
			p.row(row.Name, row.Doc)
			if before, ok := t.Before(row.Name); ok && len(row.Changes) > 0 {
				p.row("", "Changes since "+before+":")
			}
			t.showBehaviors(p, row.Changes)
		}
		for k, one := range family.Also {
			if *f == (Filter{}) && (!family.Versions || !unchangedPatch(family.Also, k)) {
				t.showBasedOn(p, one.Name, family.One+" "+one.Of, one.Set, one.Doc)
			}
		}
		rows = append(rows, kept...)
	}
	return rows
}

// showBasedOn describes a version by its differences from another.
func (t table) showBasedOn(p *Page, name, base string, changes map[string]string, remark string) {
	if remark != "" {
		p.row(name, strings.ToUpper(remark[:1])+remark[1:]+".")
		name = ""
	}
	if len(changes) == 0 {
		p.row(name, "Behaves like "+base+".")
		return
	}
	p.row(name, "Behaves like "+base+", with these differences:")
	t.showBehaviors(p, changes)
}

// showBehaviors describes each setting that applies, one per row.
func (t table) showBehaviors(p *Page, settings map[string]string) {
	for _, c := range t.constants {
		if value, ok := settings[c.Name]; ok && value != model.NotApplicable {
			p.row("", "- "+t.words.Behavior(c.Name, value))
		}
	}
}

// unchangedPatch reports whether versions[i] is a patch release that behaves like
// the release before it.
func unchangedPatch(versions []model.Variant, i int) bool {
	one := versions[i]
	repeats := i > 0 && versions[i-1].Of == one.Of && maps.Equal(versions[i-1].Set, one.Set)
	return strings.Count(one.Name, ".") > 1 && (len(one.Set) == 0 || repeats)
}

func lines(changes map[string]string) (out []string) {
	for _, name := range slices.Sorted(maps.Keys(changes)) {
		out = append(out, name+"="+changes[name])
	}
	return out
}

// axisRow is an axis or a switch with its value in each variant of the first
// family.
type axisRow struct {
	constantRow
	family string
	cells  map[string]string
}

// MarshalJSON puts the values under the name of the family.
func (r axisRow) MarshalJSON() ([]byte, error) {
	out, err := json.Marshal(r.constantRow)
	if err != nil {
		return nil, err
	}
	cells, err := json.Marshal(map[string]map[string]string{r.family: r.cells})
	if err != nil {
		return nil, err
	}
	return append(append(out[:len(out)-1], ','), cells[1:]...), nil
}

func listAxes(models registry.Models, f *Filter) (Listing, error) {
	return listColumns(models, f, func(model.Constant) bool { return true })
}

// listSwitches lists those of the axes that are on or off.
func listSwitches(models registry.Models, f *Filter) (Listing, error) {
	return listColumns(models, f, func(c model.Constant) bool { return c.Switch })
}

// listColumns lists constants that variants differ in. Those of one variant are
// those that have a meaning there, and of switches those that are on.
func listColumns(models registry.Models, f *Filter, wanted func(model.Constant) bool) (out Listing, err error) {
	all, err := tables(models, "")
	if err != nil {
		return Listing{}, err
	}
	named, said, err := f.variants(models)
	if err != nil {
		return Listing{}, err
	}
	rows := []axisRow{}
	for _, t := range all {
		under, known := of(named, t.Variants)
		t.constants = slices.DeleteFunc(slices.Clone(t.constants), func(c model.Constant) bool {
			acts := f.Variant == "" || known && !slices.Contains([]string{model.NotApplicable, "off", ""}, under.cell(c.Name))
			return !wanted(c) || !acts || !f.keeps([]string{c.Ref}, c.Name, c.Range(), c.Doc)
		})
		these := t.axes()
		if len(these) > 0 && len(rows) > 0 {
			out.Page.heading("")
		}
		t.showAxes(&out.Page, these)
		rows = append(rows, these...)
	}
	out.Rows, out.Left, out.Said = rows, len(rows), said
	return out, nil
}

func (t table) axes() (rows []axisRow) {
	first := t.Families[0]
	for _, c := range t.Table(t.constants) {
		row := axisRow{constantRow{c.Name, c.Range(), "", c.Doc, c.Ref}, first.Name, map[string]string{}}
		for _, one := range first.List {
			row.cells[one.Name] = one.Set[c.Name]
		}
		rows = append(rows, row)
	}
	return rows
}

// showAxes draws the table, then says what each row means.
func (t table) showAxes(p *Page, rows []axisRow) {
	if len(rows) == 0 {
		return
	}
	grid := []([]string){{"constant"}}
	for _, one := range t.Families[0].List {
		grid[0] = append(grid[0], one.Name)
	}
	for _, r := range rows {
		cells := []string{r.Name}
		for _, one := range t.Families[0].List {
			cells = append(cells, r.cells[one.Name])
		}
		grid = append(grid, cells)
	}
	p.grid(grid)
	p.heading("")
	for _, r := range rows {
		p.row(r.Name, r.Range+". "+withRef(r.described(), r.Ref))
	}
}
