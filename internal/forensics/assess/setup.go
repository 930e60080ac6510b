package assess

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mc/internal/forensics/kafkaconfig"
	"mc/model"
)

// Given is a setting as somebody gave it.
type Given struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Place string `json:"-"` // the file and line, if it is of a file
}

// Setup is a cluster that is asked about.
type Setup struct {
	Release string            `json:"release"` // as it was asked for
	Variant string            `json:"variant"` // of the model
	Said    string            `json:"as,omitempty"`
	Settled []Given           `json:"settings"` // that decide something, with those that nobody gave
	Idle    []Note            `json:"no_part,omitempty"`
	Unknown []string          `json:"not_known,omitempty"` // in a file, of which most is about other things
	Set     map[string]string `json:"constants"`

	Controller string            `json:"controller,omitempty"` // zookeeper or kraft
	Topics     []string          `json:"topics,omitempty"`     // topics with these settings; empty for the broker defaults
	Sources    map[string]Source `json:"sources,omitempty"`    // for each of Settled, "release" and "controller"
	Warnings   []string          `json:"warnings,omitempty"`
	Problems   []Problem         `json:"problems,omitempty"`

	inputWarnings  []string // the Warnings that still apply after a setting changes
	tooFewReplicas bool     // the first of Problems is a replication factor below min.insync.replicas

	target            kafkaconfig.Target // where the topics get their settings
	unknown           []string           // see kafkaconfig.Group
	minISRMayBeHigher bool               // see kafkaconfig.Group

	asked  *Setting          // that nobody gave, and both values of which matter
	choice *Setting          // whose value was chosen in place of one that nobody gave
	own    map[string]string // what the release has otherwise than its variant
}

// Problem is a harmful setting that mc recognizes without a search.
type Problem struct {
	Blocks string `json:"blocks,omitempty"` // the writes that fail, as a clause; empty if the setting risks data loss
	Text   string `json:"text"`
	Change string `json:"change"` // completes "Set ..."
	Topic  string `json:"-"`      // see kafkaconfig.Problem
}

// blocked describes the first kind of write that cannot succeed, or returns "".
func (s *Setup) blocked() string {
	if i := slices.IndexFunc(s.Problems, func(p Problem) bool { return p.Blocks != "" }); i >= 0 {
		return s.Problems[i].Blocks
	}
	return ""
}

// Source says where a value came from.
type Source struct {
	From    string `json:"from"`
	Assumed bool   `json:"assumed"` // no input states the value
}

// source returns the origin of a setting.
func (g Given) source() Source { return Source{From: cmp.Or(g.Place, kafkaconfig.CommandLine)} }

// Value returns the value of a setting, or "" if it has none.
func (s *Setup) Value(name string) string {
	for _, g := range s.Settled {
		if g.Name == name {
			return g.Value
		}
	}
	return ""
}

// Note is a setting with what there is to say of it.
type Note struct {
	Name string `json:"name"`
	Why  string `json:"why"`

	// Need is the unmet condition on the constants, if Why only quotes that condition.
	Need string `json:"-"`
}

// Setup turns a release and settings in the system's own names into constants of
// the model. Of a file (a Given with a place) names that nothing here knows are
// noted; elsewhere they are mistakes.
func (k *Know) Setup(release string, given []Given) (*Setup, error) {
	if k.Model == kafkaconfig.Model {
		return k.brokerSetup(release, given)
	}
	return k.translate(release, given)
}

// translate is the part of Setup that applies to every model.
func (k *Know) translate(release string, given []Given) (*Setup, error) {
	key := k.Entry.Variants().Key()
	meant, err := k.Entry.Variants().Resolve(release)
	if err != nil {
		return nil, fmt.Errorf("release %s: %w", release, err)
	}
	s := &Setup{Release: release, Variant: meant.Name, Said: meant.Said, Set: map[string]string{}, own: map[string]string{}}
	s.Sources = map[string]Source{releaseKey: {From: kafkaconfig.CommandLine}}
	maps.Copy(s.own, meant.Set)
	maps.Copy(s.Set, k.Base)
	maps.Copy(s.Set, meant.Set)
	s.Set[key] = meant.Name
	values := map[*Setting]Given{}
	for _, g := range given {
		if err := k.sort(s, g, values); err != nil {
			return nil, err
		}
	}
	for i := range k.Settings {
		one := &k.Settings[i]
		g, spoken := values[one]
		if !spoken {
			g = Given{Name: one.Names[0], Value: one.Usual}
		}
		if err := s.settle(one, g, spoken); err != nil {
			return nil, err
		}
	}
	if _, err := k.Entry.Vocabulary(s.Set); err != nil {
		return nil, fmt.Errorf("no cluster of %s has these settings: %w", release, err)
	}
	return s, nil
}

// sort finds what a setting is.
func (k *Know) sort(s *Setup, g Given, values map[*Setting]Given) error {
	for i := range k.Settings {
		if one := &k.Settings[i]; slices.Contains(one.Names, g.Name) {
			if before, twice := values[one]; twice && before.Value != g.Value {
				return g.wrong("%s=%s contradicts %s=%s; keep one", g.Name, g.Value, before.Name, before.Value)
			}
			values[one] = g
			return nil
		}
	}
	for _, idle := range k.Idle {
		if slices.Contains(idle.Names, g.Name) {
			s.Idle = append(s.Idle, Note{Name: g.Name, Why: idle.Why})
			return nil
		}
	}
	if g.Place != "" {
		s.Unknown = append(s.Unknown, g.Name)
		return nil
	}
	return g.wrong("unknown setting %q%s (supported settings: %s)", g.Name,
		model.DidYouMean(g.Name, k.names()), strings.Join(k.firstNames(), ", "))
}

func (g Given) wrong(format string, args ...any) error {
	text := fmt.Sprintf(format, args...)
	if g.Place != "" {
		text = g.Place + ": " + text
	}
	return &Mistake{text}
}

// Mistake is something that was asked for and cannot be.
type Mistake struct{ text string }

func (m *Mistake) Error() string { return m.text }

// settle gives the constants behind a setting their values.
func (s *Setup) settle(one *Setting, g Given, spoken bool) error {
	// Kafka trims values and parses booleans without regard to case.
	g.Value = strings.TrimSpace(g.Value)
	if lower := strings.ToLower(g.Value); lower == "true" || lower == "false" {
		g.Value = lower
	}
	here := one.Variants == nil || slices.Contains(one.Variants, s.Variant)
	switch {
	case !here && spoken:
		return g.wrong("%s has no %s; it begins with %s", s.Release, g.Name, one.Variants[0])
	case !here:
		return nil
	case !spoken && one.Either != nil:
		s.asked, g.Value = one, one.Either[one.assumed(s.Variant)]
	case g.Value == "":
		return nil
	}
	if one.Sets != "" {
		if _, err := strconv.Atoi(g.Value); err != nil {
			return g.wrong("%s=%s: it takes a number", g.Name, g.Value)
		}
		s.Set[one.Sets] = g.Value
	} else if err := s.valued(one, g); err != nil {
		return err
	}
	if s.asked != one {
		s.Settled = append(s.Settled, Given{one.Names[0], g.Value, ""})
		s.Sources[one.Names[0]] = g.source()
		if !spoken {
			s.Sources[one.Names[0]] = Source{"assumed", true}
		}
	}
	return nil
}

// assumed returns the index in Either of the variant's default value, which changes no constant.
func (one *Setting) assumed(variant string) int {
	return max(0, slices.IndexFunc(one.Either, func(value string) bool {
		set, listed := one.At[variant][value]
		return listed && len(set) == 0
	}))
}

// valued gives the constants behind one value of a setting.
func (s *Setup) valued(one *Setting, g Given) error {
	if why, refused := one.Refused[g.Value]; refused {
		return g.wrong("%s=%s: %s", g.Name, g.Value, why)
	}
	set, known := one.Values[g.Value]
	if at, differs := one.At[s.Variant][g.Value]; differs {
		set = at
	}
	if !known {
		if one.Others == "" {
			return g.wrong("%s=%s: it takes %s", g.Name, g.Value, strings.Join(slices.Sorted(maps.Keys(one.Values)), " or "))
		}
		s.Idle = append(s.Idle, Note{Name: g.Name + "=" + g.Value, Why: one.Others})
	}
	maps.Copy(s.Set, set)
	return nil
}

// with returns the same cluster with some settings changed. A non-empty release
// replaces the cluster's release.
func (k *Know) with(s *Setup, release string, changes ...Given) (*Setup, error) {
	release = cmp.Or(release, s.Release)
	kept := slices.Clone(s.Settled)
	// An upgrade keeps the controller mode if the new release has it.
	if target, _ := kafkaconfig.ParseRelease(release); s.Controller != "" && (!s.Sources[kafkaconfig.Controller].Assumed || target.HasBothControllers()) {
		kept = append(kept, Given{Name: kafkaconfig.Controller, Value: s.Controller})
	}
	kept = slices.DeleteFunc(kept, func(g Given) bool {
		followsRelease := g.Name == kafkaconfig.Unclean && s.Sources[g.Name].From == kafkaconfig.KafkaDefault
		return followsRelease || k.index(changes, g.Name) >= 0
	})
	for i := range kept {
		kept[i].Place = cmp.Or(s.Sources[kept[i].Name].From, kafkaconfig.CommandLine)
	}
	next, err := k.Setup(release, slices.Concat(kept, changes))
	if err != nil {
		return nil, err
	}
	for _, g := range kept {
		if next.Sources[g.Name] == g.source() {
			next.Sources[g.Name] = s.Sources[g.Name]
		}
	}
	if release == s.Release {
		next.Sources[releaseKey], next.choice = s.Sources[releaseKey], s.choice
		next.Problems, next.tooFewReplicas = s.Problems, s.tooFewReplicas
	}
	next.Idle, next.Unknown, next.Topics = s.Idle, s.Unknown, s.Topics
	next.target, next.unknown = s.target, s.unknown
	next.warnOfInput(s.inputWarnings...)
	return next, nil
}

// warnOfInput adds warnings about the input, which derived setups inherit.
func (s *Setup) warnOfInput(warnings ...string) {
	for _, warning := range warnings {
		if !slices.Contains(s.Warnings, warning) {
			s.inputWarnings, s.Warnings = append(s.inputWarnings, warning), append(s.Warnings, warning)
		}
	}
}

// index returns the position of a setting under any of its names, or -1.
func (k *Know) index(given []Given, name string) int {
	names := []string{name}
	for _, one := range k.Settings {
		if slices.Contains(one.Names, name) {
			names = one.Names
		}
	}
	return slices.IndexFunc(given, func(g Given) bool { return slices.Contains(names, g.Name) })
}

// either are the setups with each value of the setting that nobody gave; the setup
// alone if there is none.
func (k *Know) either(s *Setup) ([]*Setup, error) {
	if s.asked == nil {
		return []*Setup{s}, nil
	}
	var all []*Setup
	for _, value := range s.asked.Either {
		changes := []Given{{Name: s.asked.Names[0], Value: value}}
		minISR, differs := s.target.MinISRUnder(value, s.Value(kafkaconfig.MinISR))
		if differs {
			changes = append(changes, Given{kafkaconfig.MinISR, minISR.Text, minISR.From})
		}
		one, err := k.with(s, "", changes...)
		if err != nil {
			return nil, err
		}
		if isLower := minISR.Text < s.Value(kafkaconfig.MinISR); differs && isLower && value == "1" {
			one.warnOfInput(fmt.Sprintf("Enabling ELR lowers min.insync.replicas to the controller's value, %s (%s).", minISR.Text, minISR.From))
		}
		if value == "1" && !slices.Contains(s.unknown, kafkaconfig.MinISR) && s.target.LacksMinISRWithELR() {
			one.unknown = append(slices.Clip(s.unknown), kafkaconfig.MinISR)
			one.warnOfInput("Enabling ELR applies the controller's min.insync.replicas, which the input does not show. Add the controller's file.")
		}
		one.choice, one.Sources[s.asked.Names[0]] = s.asked, Source{"assumed", true}
		all = append(all, one)
	}
	return all, nil
}

// names are all that a setting may be called; firstNames those that decide
// something, each once.
func (k *Know) names() (all []string) {
	for _, one := range k.Settings {
		all = append(all, one.Names...)
	}
	for _, one := range k.Idle {
		all = append(all, one.Names...)
	}
	return all
}

func (k *Know) firstNames() (all []string) {
	for _, one := range k.Settings {
		all = append(all, one.Names[0])
	}
	return all
}

// Assumed returns the value that an assessment of a release uses for each omitted
// setting. The value is empty if nothing is set. Settings that the release lacks are absent.
func (k *Know) Assumed(release string) (map[string]string, error) {
	s, err := k.Setup(release, nil)
	if err != nil {
		return nil, err
	}
	values := map[string]string{}
	for i := range k.Settings {
		switch one := &k.Settings[i]; {
		case one == s.asked:
			values[one.Names[0]] = one.Either[one.assumed(s.Variant)]
		case one.Variants == nil || slices.Contains(one.Variants, s.Variant):
			values[one.Names[0]] = s.Value(one.Names[0])
		}
	}
	return values, nil
}
