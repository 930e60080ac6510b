package listing

import (
	"fmt"
	"slices"

	"mc/internal/base/program"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/teaching/catalog"
)

// listCatalog lists one spec for each bug or lesson, by section. Without a catalog, it lists all specs.
func listCatalog(s *suite.Suite, models registry.Models, f *Filter) (Listing, error) {
	sections, err := catalog.Read(s.Specs)
	if err != nil {
		return Listing{}, err
	}
	out, err := listSpecs(s, models, f)
	if err != nil || sections == nil {
		return out, err
	}
	rows := slices.DeleteFunc(out.Rows.([]specRow), func(r specRow) bool { return r.Section == "" })
	catalog.Sort(sections, rows, func(r specRow) string { return r.Name })
	out.Rows, out.Left, out.Page = rows, len(rows), Page{}
	for i, r := range rows {
		if i == 0 || rows[i-1].Section != r.Section {
			if i > 0 {
				out.Page.heading("")
			}
			out.Page.heading(sections.Section(r.Name).Title + ":")
		}
		out.Page.row("  "+r.Name, r.Title)
	}
	return out, nil
}

// Overview shortens a list of specs to the starter specs and the sections of the catalog.
// For other lists, and for suites without a catalog, it returns the full page.
// The caller supplies the command that lists a section, and the options that list all specs or filter them.
func (l Listing) Overview(group, all, filters string) Page {
	rows, _ := l.Rows.([]specRow)
	if len(rows) == 0 || len(rows[0].catalog) == 0 {
		return l.Page
	}
	sections, titles, variants := rows[0].catalog, map[string]string{}, 0
	for _, r := range rows {
		titles[r.Name] = r.Title
		if r.Section == "" {
			variants++
		}
	}
	var p Page
	p.heading(program.Hint("Start here (mc check NAME):"))
	for _, name := range sections[0].Specs {
		p.row("  "+name, titles[name])
	}
	p.heading("")
	p.heading("The catalog has one spec for each bug or lesson (" + group + "):")
	for _, s := range sections[1:] {
		p.row("  "+s.Name, fmt.Sprintf("%3d specs", len(s.Specs)), s.Title)
	}
	p.heading("")
	p.heading(fmt.Sprintf("The other %d specs are regression variants, such as the same scenario with the fix.", variants))
	p.heading(fmt.Sprintf("List all %d specs with %s, or filter with %s.", len(rows), all, filters))
	return p
}
