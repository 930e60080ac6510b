package assess

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"mc/internal/base/collect"
	"mc/traces/explanation/page"
)

// UpgradeSchema names the JSON form of an upgrade.
const UpgradeSchema = "mc.upgrade/2"

// Upgrade is what going from one release to another changes.
type Upgrade struct {
	Schema  string   `json:"schema"`
	From    *Setup   `json:"from"`
	To      []*Setup `json:"to"` // with each value of a setting that nobody gave
	Closes  []Change `json:"closes"`
	Opens   []Change `json:"opens"`
	Leaves  []Change `json:"leaves"`
	Brings  []string `json:"brings"`
	Unasked []Change `json:"not_decided"`
	Seconds float64  `json:"seconds"`

	Survive  Budgets `json:"survive"`
	Searched int     `json:"faults_searched"` // every combination of this size was searched in each setup; -1 if none was
	Expired  bool    `json:"expired"`         // a limit stopped the planned search
	Limit    string  `json:"limit,omitempty"` // that limit
}

// Change is what becomes of a harm.
type Change struct {
	Harm   string   `json:"harm"`
	Title  string   `json:"title"`
	Impact string   `json:"impact"`
	Refs   []string `json:"refs,omitempty"`
	Likely Likely   `json:"likely"`
	Loss   bool     `json:"data_loss"`
	Origin string   `json:"origin,omitempty"` // who found a bug that has no ticket

	Evidence     string `json:"evidence,omitempty"` // as in Finding
	EvidenceNote string `json:"evidence_note,omitempty"`

	Under map[string]string `json:"under,omitempty"` // constants without which it is not asked
	From  Seen              `json:"from"`
	To    []Seen            `json:"to"`
}

// Seen is what a harm came to under one setup.
type Seen struct {
	Found  bool   `json:"found"`
	Events string `json:"events,omitempty"`
	Length int    `json:"trace_length,omitempty"`
	Runs   []Ran  `json:"runs,omitempty"` // that do not find it
	Why    string `json:"not_run,omitempty"`

	RuledOut string `json:"ruled_out,omitempty"` // why the setup cannot have the risk
}

// CompareSetup assesses a cluster before and after a move to another release.
func CompareSetup(ctx context.Context, k *Know, before *Setup, to string, o Options) (*Upgrade, error) {
	after, err := k.with(before, to)
	if err != nil {
		return nil, err
	}
	sources, err := k.either(before)
	if err != nil {
		return nil, err
	}
	setups, err := k.either(after)
	if err != nil {
		return nil, err
	}
	// An upgrade enables no feature by itself, so the last value of an unknown setting comes first.
	setups = append(setups, sources[len(sources)-1])
	slices.Reverse(setups)
	work, sides := newWorkLimit(o), make([]*search, len(setups))
	o.Brief = true
	for i, setup := range setups {
		if sides[i], err = k.begin(ctx, setup, o, &work); err != nil {
			return nil, err
		}
		if err := sides[i].sweepWorkloads(sides[i].allowance()); err != nil {
			return nil, err
		}
	}
	u, err := compare(sides)
	if err != nil {
		return nil, err
	}
	if err := u.addOtherSettings(sides); err != nil {
		return nil, err
	}
	u.Brings = append(u.Brings, k.news(u)...)
	u.Seconds = time.Since(work.began).Seconds()
	return u, nil
}

// otherValue finds what changes with the other values of a setting that the user omitted.
func (s *search) otherValue() error {
	setups, err := s.either(s.setup)
	if err != nil || len(setups) < 2 {
		return err
	}
	assumed := s.setup.asked.assumed(s.setup.Variant)
	setups[0], setups[assumed] = setups[assumed], setups[0]
	sides := []*search{s}
	for _, setup := range setups[1:] {
		other, err := s.begin(s.ctx, setup, s.Options, s.work)
		if err == nil && (!s.lossFound() || !other.lossFound()) {
			err = other.sweepWorkloads(0)
		}
		if err != nil {
			return err
		}
		sides = append(sides, other)
	}
	u, err := compare(sides)
	if err != nil {
		return err
	}
	if u.Expired {
		s.stop(u.Limit)
	}
	s.others = sides[1:]
	u.From, u.Leaves, s.answer.Upgrade = setups[0], []Change{}, u
	return nil
}

// compare lists the differences between the first assessment and the others.
func compare(sides []*search) (*Upgrade, error) {
	first := sides[0]
	u := &Upgrade{Schema: UpgradeSchema, From: first.setup, Survive: first.answer.Survive, Searched: first.searched(),
		Closes: []Change{}, Opens: []Change{}, Leaves: []Change{}, Brings: []string{}, Unasked: []Change{}}
	var risks []*Finding
	for _, s := range sides {
		for _, f := range s.risks {
			listed := slices.ContainsFunc(risks, func(other *Finding) bool { return other.Harm == f.Harm })
			if !listed && (s.found(f) && !s.redundant(f) || stopped(f.Runs)) {
				risks = append(risks, f)
			}
		}
	}
	slices.SortStableFunc(risks, func(a, b *Finding) int { return a.rank - b.rank })
	for _, f := range risks {
		seen := make([]Seen, len(sides))
		for i, s := range sides {
			var err error
			if seen[i], err = s.see(f); err != nil {
				return nil, err
			}
		}
		u.add(Change{Harm: f.Harm, Title: f.Title, Impact: f.Impact, Refs: f.Refs, Likely: f.Likely, Loss: f.Loss, Origin: f.Origin,
			Evidence: f.Evidence, EvidenceNote: f.EvidenceNote, From: seen[0], To: seen[1:]})
	}
	for _, s := range sides {
		u.To = append(u.To, s.setup)
		u.Limit, u.Searched = cmp.Or(u.Limit, s.answer.Limit), min(u.Searched, s.searched())
	}
	u.To, u.Expired = u.To[1:], u.Limit != ""
	return u, nil
}

// addOtherSettings compares the risks that the settings rule out, under the constants
// that allow them (Harm.Otherwise).
func (u *Upgrade) addOtherSettings(sides []*search) error {
	first := sides[0]
	for i := range first.Harms {
		h := &first.Harms[i]
		if h.Otherwise == nil || slices.ContainsFunc(sides, func(s *search) bool { return s.risk(h.Name) != nil }) {
			continue
		}
		var others []*search
		for _, s := range sides {
			other, f := *s, s.newFinding(h)
			other.base, other.risks, other.answer = collect.Merged(s.base, h.Otherwise), []*Finding{f}, &Answer{}
			if other.ruledOut(h, other.base).Why == "" {
				if err := other.look(f); err != nil {
					return err
				}
			}
			other.risks = other.risks[:1]
			others = append(others, &other)
		}
		part, err := compare(others)
		if err != nil {
			return err
		}
		for _, c := range slices.Concat(part.Closes, part.Opens, part.Leaves, part.Unasked) {
			c.Under = h.Otherwise
			u.add(c)
		}
		u.Limit, u.Expired = cmp.Or(u.Limit, part.Limit), u.Expired || part.Expired
	}
	return nil
}

// see reports whether this setup has a risk that another assessment found.
func (s *search) see(other *Finding) (Seen, error) {
	for _, name := range other.harm.Behind { // the same faults cause the same loss for a simpler reason
		if f := s.risk(name); f != nil && s.found(f) && Survive(other.Takes).has(f.Takes, s.Know) {
			return Seen{Found: true, Events: f.Events, Length: f.Length}, nil
		}
	}
	if why := s.ruledOut(other.harm, s.base).Why; why != "" {
		return Seen{RuledOut: why}, nil
	}
	f := cmp.Or(s.risk(other.Harm), s.newFinding(other.harm))
	if !s.found(f) && other.steps != nil {
		if err := s.playScenario(f, other.steps, Budgets(s.Survive)); err != nil {
			return Seen{}, err
		}
		f = cmp.Or(s.risk(other.Harm), f)
	}
	switch {
	case s.found(f):
		return Seen{Found: true, Events: f.Events, Length: f.Length}, nil
	case stopped(f.Runs):
		return Seen{Runs: f.Runs, Why: s.answer.Limit}, nil
	case s.guaranteeOf(f.harm) != nil && !s.exhaustive():
		return Seen{Runs: f.Runs, Why: "mc did not find the risk, but its search was not exhaustive"}, nil
	}
	return Seen{Runs: f.Runs}, nil
}

// add classifies a change. A stopped search never counts as the absence of a risk.
func (u *Upgrade) add(c Change) {
	absent := func(s Seen) bool { return !s.Found && s.Why == "" }
	present := slices.ContainsFunc(c.To, func(s Seen) bool { return s.Found })
	switch {
	case c.From.Found && slices.ContainsFunc(c.To, absent):
		u.Closes = append(u.Closes, c)
	case c.From.Found && present:
		u.Leaves = append(u.Leaves, c)
	case absent(c.From) && present:
		u.Opens = append(u.Opens, c)
	default:
		u.Unasked = append(u.Unasked, c)
	}
}

// news returns the notes for the constants that the upgrade changes.
func (k *Know) news(u *Upgrade) (all []string) {
	for _, n := range k.News {
		has := func(s *Setup) bool {
			_, value := k.constant(s.Set, n.Key)
			return value == n.Value
		}
		if !has(u.From) && slices.ContainsFunc(u.To, has) {
			all = append(all, n.Says...)
		}
	}
	return all
}

// JSON writes the upgrade as one object.
func (u *Upgrade) JSON(w io.Writer) error {
	return page.JSON(w, u, "")
}
