package modes

// This file chooses the bounds of the searches that check liveness properties.

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/collect"
	"mc/internal/base/english"
)

// Liveness describes the liveness check of a mode or a release. Its whole search has
// the bounds of the safety check, except that no bound limits the repair of a fault.
type Liveness struct {
	Set     []Setting // of every search
	Repairs []Repair
	Bounds  []Parameter // those that other searches change: the number of records, and then the faults

	// Smaller has the searches before the whole one, each about Catalog.Growth times as large as the last.
	// They keep the bounds that the user has set. They find short counterexamples, and predict the size of the whole search.
	Smaller []LivenessSearch
	// Further has the searches that can only find violations. A bound that one omits is 0. It runs unless a complete search contains it.
	Further []LivenessSearch

	// States limits each search of Smaller but the first. mc skips one for which it expects more states.
	States uint64

	// Work limits a default check. The first entry whose conditions hold applies.
	Work []LivenessWork

	// Widened has the bounds that a widening may raise. Any other bound counts a fault that no fairness assumption repairs.
	Widened []WidenedBounds

	// Endings are the events that no fairness assumption requires, but that a real cluster may have.
	Endings []Ending

	// Small qualifies the pass of a user's property, unless the conditions of Catalog.OwnPass hold.
	Small string
}

// LivenessWork limits the steps that all searches of a check compute together; see budget.Work.
type LivenessWork struct {
	If            Conditions
	Steps         uint64
	StepsPerState uint64 `yaml:"steps_per_state"`
}

// A Repair is a bound that a liveness check raises to the value of another bound, which then implies it.
type Repair struct {
	Name, Follows string

	// Optional says that the value 0 disables the repair, and that any other value enables it.
	Optional bool
}

// WidenedBounds are bounds that the widening of a liveness property may raise.
type WidenedBounds struct {
	Bounds []string
	// RepairedBy names the fairness assumptions that repair these faults. It is empty for events that need no repair.
	RepairedBy []string `yaml:"repaired_by"`
}

// Widens reports whether a widening may raise a bound under the named fairness assumption.
func (l *Liveness) Widens(bound, fairness string) bool {
	return slices.ContainsFunc(l.Widened, func(w WidenedBounds) bool {
		return slices.Contains(w.Bounds, bound) && (w.RepairedBy == nil || slices.Contains(w.RepairedBy, fairness))
	})
}

// An Ending is an event that may end a stall.
type Ending struct {
	Actions []string          // its forms, as written in a trace
	Raise   []string          // the bounds that it needs one more of
	Set     map[string]string // the other constants that it needs
	Text    string            // says that the event would end a stall
}

// A LivenessSearch changes some bounds of the whole search. Its conditions and bounds are sums of the parameters.
type LivenessSearch struct {
	If     Conditions
	Bounds map[string]string

	// AfterReplication starts the faults of a further search only after the records are replicated.
	AfterReplication bool `yaml:"after_replication"`
	// States limits a further search that looks only for short counterexamples. The verdict does not depend on its end.
	States uint64
}

// A LivenessCheck is the liveness check of one request.
type LivenessCheck struct {
	Catalog *Catalog
	Fixed   []string // the constants that the user has set, under the names that users write

	OptionPrefix string // precedes the name of an option in messages

	// Scenario is nil for a spec that has its own bounds, and so no further searches.
	Scenario *Scenario
	// LacksScenario says that the request has the model's default bounds, so that the further searches set those of Scenario.
	LacksScenario bool

	// KeepsBounds says that a stored count depends on the bounds. One ordinary search then checks every property.
	KeepsBounds bool
	// AsksSymmetry says that only the liveness properties keep the request's safety properties from symmetry reduction.
	AsksSymmetry bool
}

// A Search is one search of a LivenessCheck.
type Search struct {
	Bounds map[string]int    // those of Liveness.Bounds
	Set    map[string]string // the constants that differ from those of the request

	// OmitsWrites says that the search has no records, although its constants allow some: a predicate names one.
	OmitsWrites bool
	// HasOtherSettings says that the whole search does not contain this one, whatever its bounds are.
	HasOtherSettings bool
	AfterReplication bool
	States           uint64 // see LivenessSearch; 0 means no limit

	described []Parameter
}

// A Model has the values of a request's constants, as in [Values].
type Model struct {
	Values map[string]string
	Read   []string // the constants whose values the checked predicates read
	// Accepts reports whether the model and its predicates allow some changes.
	Accepts func(changes map[string]string) bool
}

// Whole returns the search that decides the check.
func (c *LivenessCheck) Whole(m Model) Search { return c.search(m, nil, nil) }

// Smaller returns the searches of Liveness.Smaller that differ from each other and from the whole one.
func (c *LivenessCheck) Smaller(m Model) (list []Search) {
	whole, parameters := c.Whole(m), c.Catalog.parameters(m.Values)
	for _, declared := range c.Catalog.Liveness.Smaller {
		bounds := declared.evaluate(parameters)
		maps.DeleteFunc(bounds, func(name string, n int) bool { return c.isFixed(name) || n >= whole.Bounds[name] })
		s := c.search(m, nil, bounds)
		if declared.If.Hold(parameters) && !whole.IsWithin(s) && !slices.ContainsFunc(list, s.IsWithin) {
			list = append(list, s)
		}
	}
	return list
}

// Further returns the searches of Liveness.Further. A bound that the user has set can only be lowered.
func (c *LivenessCheck) Further(m Model) (list []Search) {
	if c.Scenario == nil {
		return nil
	}
	settings := c.ScenarioSettings()
	for _, declared := range c.Catalog.Liveness.Further {
		if !declared.If.Hold(c.Scenario.Values) {
			continue
		}
		bounds := map[string]int{}
		for _, b := range c.Catalog.Liveness.Bounds {
			bounds[b.Constant] = 0
		}
		maps.Copy(bounds, declared.evaluate(c.Scenario.Values))
		maps.DeleteFunc(bounds, func(name string, n int) bool { return c.isFixed(name) && n >= number(m.Values[name]) })
		if s := c.search(m, settings, bounds); m.Accepts(s.Set) {
			s.AfterReplication, s.States = declared.AfterReplication, declared.States
			list = append(list, s)
		}
	}
	return list
}

// ScenarioSettings returns the constants that turn the request into its scenario. It is empty unless LacksScenario is set.
func (c *LivenessCheck) ScenarioSettings() map[string]string {
	if !c.LacksScenario {
		return map[string]string{}
	}
	settings := c.Scenario.settings()
	maps.DeleteFunc(settings, func(name, _ string) bool { return c.isFixed(name) })
	return settings
}

func (s LivenessSearch) evaluate(parameters map[string]int) map[string]int {
	bounds := map[string]int{}
	for name, expression := range s.Bounds {
		bounds[name] = max(0, sum(expression, parameters))
	}
	return bounds
}

// search returns the search with some settings and bounds, and with repairs.
func (c *LivenessCheck) search(m Model, settings map[string]string, bounds map[string]int) Search {
	described := c.Catalog.Liveness.Bounds
	s := Search{Bounds: map[string]int{}, Set: collect.Merged(settings), HasOtherSettings: len(settings) > 0, described: described}
	for name, n := range bounds {
		s.Set[name] = strconv.Itoa(n)
	}
	records := described[0].Constant
	if n, isLowered := bounds[records]; isLowered && (slices.Contains(m.Read, records) || !m.Accepts(s.Set)) { // A predicate or a setting needs the records.
		s.Set[records], s.OmitsWrites = m.Values[records], n == 0
	}
	s.Set = c.WithRepairs(m, s.Set)
	for _, b := range described {
		s.Bounds[b.Constant] = number(m.with(s.Set)[b.Constant])
	}
	if s.OmitsWrites {
		s.Bounds[records] = 0
	}
	return s
}

func (m Model) with(changes map[string]string) map[string]string {
	return collect.Merged(m.Values, changes)
}

// WithRepairs adds to some changes the settings under which every fault can be repaired. A constant
// that the user has set keeps its value, and so does one that the other constants do not allow to change.
func (c *LivenessCheck) WithRepairs(m Model, changes map[string]string) map[string]string {
	all := c.addRepairs(m, changes, func(map[string]string) bool { return true })
	if m.Accepts(all) {
		return all
	}
	return c.addRepairs(m, changes, m.Accepts)
}

func (c *LivenessCheck) addRepairs(m Model, changes map[string]string, accepts func(map[string]string) bool) map[string]string {
	set := collect.Merged(changes)
	add := func(name, value string) {
		changed := maps.Clone(set)
		if changed[name] = value; accepts(changed) {
			set = changed
		}
	}
	for _, s := range c.Catalog.Liveness.Set {
		if !c.isFixed(s.Name) {
			add(s.Name, s.Value)
		}
	}
	for _, r := range c.Catalog.Liveness.Repairs {
		values := m.with(set)
		isEnabled := r.Optional && number(values[r.Name]) > 0
		if isEnabled || !r.Optional && !c.isFixed(r.Name) {
			add(r.Name, strconv.Itoa(max(1, number(values[r.Follows]))))
		}
	}
	return set
}

// MissingRepairs returns NAME=VALUE for each setting that the searches of the check need to repair every fault.
// Unless KeepsBounds is set, the user has chosen the values of those constants, and only a bound on a repair counts.
func (c *LivenessCheck) MissingRepairs(m Model) (list []string) {
	if !c.KeepsBounds {
		m.Values = m.with(c.Whole(m).Set)
	}
	unfixed := *c
	unfixed.Fixed = nil
	wanted := unfixed.WithRepairs(m, nil)
	for _, r := range c.Catalog.Liveness.Repairs {
		if value, isRepair := wanted[r.Name]; isRepair && number(m.Values[r.Name]) < number(m.Values[r.Follows]) {
			list = append(list, r.Name+"="+value)
		}
	}
	for _, s := range c.Catalog.Liveness.Set {
		differs := wanted[s.Name] != "" && wanted[s.Name] != m.Values[s.Name]
		if differs && c.KeepsBounds && !c.isFixed(s.Name) && !c.Catalog.Profile.IsTuning(s.Name) {
			list = append(list, s.Name+"="+s.Value)
		}
	}
	return list
}

// IsRepair reports whether the check chooses the value of a bound, so that raising it adds no behavior.
func (c *LivenessCheck) IsRepair(name string) bool {
	plan := &c.Catalog.Liveness
	isSet := slices.ContainsFunc(plan.Set, func(s Setting) bool { return s.Name == name })
	isRaised := slices.ContainsFunc(plan.Repairs, func(r Repair) bool { return r.Name == name && !r.Optional })
	return (isSet || isRaised) && !c.isFixed(name)
}

func (c *LivenessCheck) isFixed(name string) bool { return slices.Contains(c.Fixed, name) }

// number returns the value of a bound.
func number(value string) int {
	n, _ := strconv.Atoi(value) // The model has accepted it.
	return n
}

// Growth estimates how many times larger each search of Liveness.Smaller is than the last.
func (c *LivenessCheck) Growth(m Model) uint64 {
	return uint64(c.Catalog.Growth.Value(c.Catalog.parameters(m.Values)))
}

// Work returns the entry of Liveness.Work that applies to a model. It has no steps if none does.
func (c *LivenessCheck) Work(m Model) LivenessWork {
	for _, w := range c.Catalog.Liveness.Work {
		if w.If.Hold(c.Catalog.parameters(m.Values)) {
			return w
		}
	}
	return LivenessWork{}
}

// Changed returns the check with other values of its constants, as in [Values]. Each changed constant stays fixed, and no theorem applies.
func (c LivenessCheck) Changed(before, after map[string]string, otherChanges ...string) *LivenessCheck {
	changes := otherChanges
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if after[name] != before[name] {
			c.Fixed, changes = append(slices.Clip(c.Fixed), name), append(slices.Clip(changes), name+"="+after[name])
		}
	}
	if c.Scenario == nil {
		return &c
	}
	c.Scenario = new(*c.Scenario)
	c.Scenario.Values, c.Scenario.Changes = maps.Clone(c.Scenario.Values), slices.Concat(c.Scenario.Changes, changes)
	for _, p := range c.Catalog.Parameters {
		if after[p.Constant] != before[p.Constant] {
			c.Scenario.Values[p.Name] = number(after[p.Constant])
		}
	}
	return &c
}

// IsWithin reports whether another search has every run of s.
func (s Search) IsWithin(other Search) bool {
	for name, n := range s.Bounds {
		if n > other.Bounds[name] {
			return false
		}
	}
	return s.HasOtherSettings == other.HasOtherSettings && !other.AfterReplication
}

// String describes the bounds of the search, as in "1 record, 1 crash, 1 expired session".
func (s Search) String() string {
	var counts []string
	for i, b := range s.described {
		if n := s.Bounds[b.Constant]; n > 0 || i == 0 {
			counts = append(counts, b.Count(n))
		}
	}
	return strings.Join(counts, ", ")
}

// Difference describes the bounds of the search that differ from those of another, as in "1 record and 0 lag timeouts".
func (s Search) Difference(other Search) string {
	var counts []string
	for _, b := range s.described {
		if n := s.Bounds[b.Constant]; n != other.Bounds[b.Constant] {
			counts = append(counts, b.Count(n))
		}
	}
	return english.List(counts, "and")
}

// Lower returns the bounds of the search that are below those of another.
func (s Search) Lower(other Search) map[string]int {
	lower := maps.Clone(s.Bounds)
	maps.DeleteFunc(lower, func(name string, n int) bool { return n >= other.Bounds[name] })
	return lower
}

// Cluster describes the parameters that all searches of a liveness check share.
func (s *Scenario) Cluster() (list []string) {
	for _, p := range s.Catalog.Parameters {
		if s.Catalog.describesCluster(p) {
			list = append(list, p.Count(s.Values[p.Name]))
		}
	}
	return list
}

// OtherDefaults describes the default of each parameter of the cluster that has another value.
func (s *Scenario) OtherDefaults() (list []string) {
	for _, p := range s.Catalog.Parameters {
		if s.Catalog.describesCluster(p) && s.Values[p.Name] != p.Default {
			list = append(list, p.Count(p.Default))
		}
	}
	return list
}

func (c *Catalog) describesCluster(p Parameter) bool {
	return !slices.ContainsFunc(c.Liveness.Bounds, func(b Parameter) bool { return b.Constant == p.Constant })
}

// ClaimNotes is OwnNotes for a liveness property.
func (s *Scenario) ClaimNotes() []string {
	if s.OwnNotes() == nil {
		return nil
	}
	return []string{s.Catalog.Liveness.Small}
}
