package web

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/teaching/catalog"
	"mc/model"
	"mc/model/profile"
	"mc/traces/render"
)

// home lists what there is to explore.
func (e *Engine) home() *Home {
	h := *e.catalog()
	h.Open = e.Opening
	return &h
}

// readCatalog resolves every built-in spec, which is too slow to repeat for each page.
func (e *Engine) readCatalog() *Home {
	h := &Home{MC: e.version, Specs: []Subject{}, Models: []Subject{}, Cluster: e.know != nil, Lessons: e.lessons()}
	reader, words := e.suite.Reader(), map[string]*registry.Vocabulary{}
	sections, _ := catalog.Read(e.suite.Specs) // Without a readable catalog, the page groups the specs by directory.
	names := e.suite.Specs.Names()
	catalog.Sort(sections, names, func(name string) string { return name })
	for _, name := range names {
		spec, err := e.suite.Embedded(name)
		if err != nil || spec.Proof != nil {
			continue // a broken one is told by whoever opens it
		}
		text := keywords(spec)
		entry, err := reader.Resolve(spec)
		if err != nil {
			continue
		}
		file, _ := e.suite.Path(name)
		one := Subject{Name: name, Title: cmp.Or(spec.Title, spec.Doc, name), Model: entry.Name(), Refs: spec.Refs, Script: spec.Script() != nil}
		one.Group, one.Keywords, one.Section = path.Dir(file), text+modeKeywords(entry, spec), sections.Section(name).Title
		if words[spec.Model] == nil {
			words[spec.Model], _ = entry.Vocabulary(nil) // without one nothing is said of impacts
		}
		if v := words[spec.Model]; v != nil {
			one.Impact = suite.Impact(entry, v, spec)
			one.Lost = slices.Contains(e.lost(entry), one.Impact)
			h.addGuarantees(v, entry.Profile(nil), spec, one.Group == ".")
		}
		one.Plays = hasExample(spec, one.Impact)
		h.Specs = append(h.Specs, one)
	}
	for _, m := range e.suite.Models {
		h.Models = append(h.Models, Subject{Name: m.Name(), Title: m.Doc(), Model: m.Name()})
	}
	for _, f := range render.Formats() {
		if f.Drives { // not every course can be driven; mc show says which
			continue
		}
		h.Formats = append(h.Formats, Format{f.Name, f.Doc})
	}
	return h
}

// addGuarantees lists the properties that a spec violates. The example of each property is
// the first such spec, or the first starter spec.
func (h *Home) addGuarantees(v *registry.Vocabulary, facts *profile.Profile, spec *specfile.Spec, starter bool) {
	for _, p := range v.Properties {
		phrases := facts.Guarantees[p.Name]
		if phrases == nil || spec.Expect[p.Name].Verdict != model.Violated {
			continue
		}
		i := slices.IndexFunc(h.Guarantees, func(g guarantee) bool { return g.Name == p.Name })
		if i < 0 {
			h.Guarantees = append(h.Guarantees, guarantee{p.Name, p.Doc, phrases, spec.Name, starter})
		} else if g := &h.Guarantees[i]; starter && !g.Starter {
			g.Spec, g.Starter = spec.Name, true
		}
	}
}

// setting describes a place. A brief description omits the fix, which takes a search.
func (e *Engine) setting(ctx context.Context, p *place, brief bool) (*Setting, error) {
	constants, err := p.constants()
	if err != nil {
		return nil, err
	}
	v := p.entry.Variants()
	s := &Setting{Place: p.place, Title: p.title(), About: p.spec.About, Refs: p.spec.Refs,
		Model: p.entry.Name(), Settings: constants, Claims: []Claim{}, Impacts: []Impact{}, Starts: p.session.Starts, Steps: p.script, Check: p.spec.Check,
		Module: p.isModule(), Revision: p.revision, Changed: p.place.Set}
	if v != nil {
		s.Subject, s.Variant, s.Variants = v.Subject, v.Key(), v.Names()
	}
	for i, c := range slices.Concat(p.claims, p.asked) {
		s.Claims = append(s.Claims, Claim{Name: c.Name, Doc: c.Doc, Ref: c.Ref, Kind: c.Kind, Goal: goal(c), Impact: c.Impact,
			Asked: i >= len(p.claims)})
	}
	for _, impact := range p.entry.Impacts() {
		s.Impacts = append(s.Impacts, Impact{impact.Name, impact.Doc})
	}
	s.Lost = e.lost(p.entry)
	p.describeVersion(s)
	s.Comparable = p.comparable()
	if p.describeMode(s); brief {
		return s, nil
	}
	fix, err := e.fixOfSpec(ctx, p)
	if fix != nil {
		s.Against = fix.Rules
	}
	return s, err
}

// lost are the impacts in which something is gone.
func (e *Engine) lost(entry *registry.Entry) (names []string) {
	impacts := entry.Impacts()
	last := len(impacts) - 2 // all but those inside the system
	if e.know != nil && e.know.Entry.Name() == entry.Name() {
		last = impacts.Rank(e.know.Lost)
	}
	for i, impact := range impacts {
		if i <= last {
			names = append(names, impact.Name)
		}
	}
	return names
}

// constants are those of the model with the values of the place.
func (p *place) constants() ([]Constant, error) {
	set := p.spec.Constants()
	list, err := p.entry.Constants(set)
	if err != nil {
		return nil, err
	}
	values, err := registry.Values(p.entry, set)
	if err != nil {
		return nil, err
	}
	given := maps.Clone(set)
	all := []Constant{}
	for _, c := range list {
		one := constant(c, values[c.Name])
		_, one.Given = given[c.Name]
		if c.NotThere {
			one.Idle = "has no effect with the selected version and settings"
		}
		all = append(all, one)
	}
	return all, nil
}

func constant(c model.Constant, value string) Constant {
	one := Constant{Name: c.Name, Value: value, Doc: c.Doc, Default: c.Default, Kind: "number", Choices: c.Choices, Min: c.Min, Max: c.Max,
		Ref: c.Ref, Prevents: c.Prevents.Words, By: c.Prevents.By}
	switch {
	case c.Switch:
		one.Kind, one.Choices = "switch", []string{"on", "off"}
	case c.Choices != nil:
		one.Kind = "choice"
	}
	return one
}

// keywords returns the searchable text of an unresolved spec: its description, its
// properties and its positive bounds, which name the faults that the spec allows. A module's
// other constants appear with their values.
func keywords(spec *specfile.Spec) string {
	words := slices.Concat([]string{spec.Doc, spec.About}, spec.Formerly, spec.Check)
	for _, name := range slices.Sorted(maps.Keys(spec.Set)) {
		if n, err := strconv.Atoi(spec.Set[name]); err == nil && n > 0 {
			words = append(words, name)
		} else if err != nil && specfile.IsModule(spec.Model) {
			words = append(words, name+"="+spec.Set[name])
		}
	}
	return strings.Join(words, " ")
}

// modeKeywords returns the aliases of a spec's protocol version as searchable text, such as " legacy mode".
func modeKeywords(entry *registry.Entry, spec *specfile.Spec) (text string) {
	v := entry.Variants()
	if v.Key() == "" {
		return ""
	}
	for _, alias := range v.Families[0].Also {
		if alias.Of == spec.Constants()[v.Key()] {
			text += " " + alias.Name + " mode"
		}
	}
	return text
}
