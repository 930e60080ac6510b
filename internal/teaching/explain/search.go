package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/textsearch"
	"mc/internal/check/names"
	"mc/internal/check/registry"
	"mc/model/profile/wording"
)

// Found is a topic that a question led to.
type Found struct {
	Topic string `json:"topic"`
	Kind  string `json:"kind"`
	Title string `json:"title"`

	of    member
	score float64
	exact bool // the question is one of its forms, or all but one
}

// member identifies a topic that belongs to a model. It is zero for other topics.
type member struct {
	kind  string // "constant", "rule", "property" or "word"
	model string
	words *wording.Vocabulary
}

// most is how many topics a question is answered with.
const most = 5

// maxQuestion is the number of bytes of a question that the keyword search reads.
const maxQuestion = 2000

// subject is a topic that can be found, with what it is found by.
type subject struct {
	topic, kind, title string
	text               textsearch.Text
	of                 member
}

// Search ranks the topics that a question may be about, the best first: those
// that have its words, and behind each symptom the first two that it names.
func (l *Library) Search(question string) []Found {
	l.buildIndex()
	var all []Found
	for _, h := range l.index.Find(question[:min(len(question), maxQuestion)]) {
		s := &l.subjects[h.Text]
		if l.symptomOf(s.topic, s.kind) != nil {
			h.Score *= telling
		}
		all = append(all, Found{s.topic, s.kind, s.title, s.of, h.Score, h.Form >= nearly})
	}
	slices.SortStableFunc(all, func(a, b Found) int { return cmp.Compare(b.score, a.score) })
	return l.withTargets(all)
}

func (l *Library) buildIndex() {
	l.once.Do(func() {
		l.subjects = l.gather()
		texts := make([]textsearch.Text, len(l.subjects))
		for i := range l.subjects {
			texts[i] = l.subjects[i].text
		}
		l.index = textsearch.New(texts)
	})
}

// withTargets puts the first two topics that a symptom names behind it where it
// is the first, and leaves of all as many as are told.
func (l *Library) withTargets(all []Found) []Found {
	if len(all) == 0 {
		return nil
	}
	head := all[:1:1]
	if s := l.symptomOf(all[0].Topic, all[0].Kind); s != nil {
		for _, topic := range s.See[:min(2, len(s.See))] {
			head = append(head, l.named(topic))
		}
	}
	for _, f := range all[1:] {
		if !slices.ContainsFunc(head, func(g Found) bool { return strings.EqualFold(f.Topic, g.Topic) }) {
			head = append(head, f)
		}
	}
	return head[:min(most, len(head))]
}

// telling is how many times as much a symptom counts as a name of the same words:
// it says what to do.
const telling = 1.5

// nearly is how near a question must be to a form to be taken for it.
const nearly = 0.9

// named is the topic of that name, with what it is.
func (l *Library) named(topic string) Found {
	l.buildIndex()
	for i := range l.subjects {
		if s := &l.subjects[i]; strings.EqualFold(s.topic, topic) {
			return Found{Topic: topic, Kind: s.kind, Title: s.title, of: s.of}
		}
	}
	named, related := l.about(topic)
	if all := append(named, related...); len(all) > 0 {
		return Found{Topic: topic, Kind: "scenario", Title: all[0].Spec.Title}
	}
	return Found{Topic: topic, Kind: "name"}
}

// gather makes the subjects: symptoms first, so that of equals they come first.
func (l *Library) gather() (all []subject) {
	for i := range l.Symptoms {
		s := &l.Symptoms[i]
		all = append(all, subject{s.Name, s.Kind, s.hit().Title, textsearch.Text{Forms: s.Words, Body: strings.Join(
			append([]string{s.Name, s.By, s.Means, s.Releases, s.Next, s.LeftOut}, s.See...), ". ")}, member{}})
	}
	for _, e := range l.Models {
		all = append(all, l.ofModel(e)...)
	}
	return append(all, l.ofScenarios()...)
}

// ofModel are the names in a model, and the words that are none.
func (l *Library) ofModel(e *registry.Entry) (all []subject) {
	add := func(name, kind, doc string, others ...string) {
		all = append(all, subject{name, kind + " of " + e.Name(), doc, textsearch.Text{Forms: append([]string{name}, others...), Body: doc}, member{kind, e.Name(), e.Words()}})
	}
	all = append(all, subject{e.Name(), "model", e.Doc(), textsearch.Text{Forms: []string{e.Name()}, Body: e.Doc()}, member{}})
	for _, t := range e.Terms() {
		add(t.Names[0], "word", t.Doc, t.Names[1:]...)
		all[len(all)-1].title = cmp.Or(t.Sentence, t.Doc)
	}
	for _, c := range constants(e) {
		add(c.Name, "constant", withRef(c.Doc, c.Ref))
	}
	v, err := e.Vocabulary(nil)
	if err != nil {
		return all
	}
	for _, r := range v.Rules {
		add(r.Name, "rule", withRef(r.Doc, r.Ref))
	}
	for _, p := range v.Properties {
		add(p.Name, "property", withRef(p.Doc, p.Ref), e.Profile(nil).Guarantees[p.Name]...)
	}
	return all
}

// ofScenarios are the scenarios. Those that go back to the same case or ticket
// are one subject.
func (l *Library) ofScenarios() (all []subject) {
	place, number := map[string]int{}, map[string]int{}
	for i := range l.Scenarios {
		if refs := l.Scenarios[i].Spec.Refs; len(refs) > 0 {
			number[refs[0]]++
		}
	}
	for i := range l.Scenarios {
		s := l.Scenarios[i].Spec
		topic := s.Name
		if len(s.Refs) > 0 && number[s.Refs[0]] > 1 {
			topic = s.Refs[0]
		}
		at, known := place[topic]
		if !known {
			at = len(all)
			place[topic] = at
			all = append(all, subject{topic: topic, kind: "scenario", title: s.Title, text: textsearch.Text{Forms: []string{topic}}})
		}
		text := &all[at].text
		text.Forms = append(text.Forms, s.Name, s.Title)
		text.Body += fmt.Sprintf("%s %s %s. ", s.Doc, s.About, strings.Join(s.Refs, " "))
	}
	return all
}

// ask answers a question that is no name: the topics that it may be about, and
// the first of them in full.
func (l *Library) ask(a *Article, found []Found) {
	a.Hits = found
	if len(found) == 0 {
		return
	}
	first := found[0]
	if s := l.symptomOf(first.Topic, first.Kind); s != nil {
		a.Symptoms = append(a.Symptoms, l.toldSymptom(s))
		return
	}
	l.gatherNamed(a, first.Topic)
}

// addStatedProperties adds the properties whose guarantee the question states, as in
// "committed offsets are never lost". It reports whether the best result is such a property.
func (l *Library) addStatedProperties(a *Article, found []Found) bool {
	stated := func(f Found) bool { return f.exact && f.of.kind == "property" }
	if len(found) == 0 || !stated(found[0]) {
		return false
	}
	for _, s := range l.subjects { // in the model's order
		if slices.ContainsFunc(found, func(f Found) bool { return stated(f) && f.Topic == s.topic && f.Kind == s.kind }) {
			entry, _ := l.Models.Find(s.of.model)
			l.vocabulary(a, entry, s.topic)
		}
	}
	if i := slices.IndexFunc(a.Properties, func(p Property) bool { return names.StatesGuarantee(p.profile, p.Property) }); i > 0 {
		a.Properties = slices.Concat(a.Properties[i:], a.Properties[:i])
	}
	a.name, a.stated = a.Properties[0].Name, true
	return true
}

// toldSymptom is a symptom with its commands.
func (l *Library) toldSymptom(s *Symptom) Symptom {
	told := *s
	told.Commands = l.commands(s)
	told.related = l.byKind(s.See)
	for _, name := range told.related["example specs"] {
		told.examples = append(told.examples, l.scenario(name).mention())
	}
	return told
}

// hit returns the symptom as a search result.
func (s *Symptom) hit() Found {
	title, _, _ := strings.Cut(s.Means, ". ")
	return Found{Topic: s.Name, Kind: s.Kind, Title: title}
}

// addNamedSymptom adds s to the article. If s is nil and the topic is no term, it adds the first search
// result that is a symptom with nearly the same name as the topic.
func (l *Library) addNamedSymptom(a *Article, s *Symptom, found []Found) {
	for _, f := range found {
		if s == nil && f.exact && a.Terms == nil {
			s = l.symptomOf(f.Topic, f.Kind)
		}
	}
	if s != nil {
		a.Symptoms = append(a.Symptoms, l.toldSymptom(s))
		a.Hits = l.withTargets(append([]Found{s.hit()}, found...))
	}
}
