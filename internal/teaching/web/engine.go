package web

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"mc/internal/base/bounded"
	"mc/internal/check/load"
	"mc/internal/check/registry"
	"mc/internal/check/specfile"
	"mc/internal/check/suite"
	"mc/internal/forensics/assess"
	"mc/internal/teaching/lesson"
)

// Engine answers questions about the models of a suite. It may be asked several at a
// time.
type Engine struct {
	suite   *suite.Suite
	version string
	know    *assess.Know // nil: the suite has no form
	catalog func() *Home
	tabs    func() ([]startTab, error)
	book    func() (*lesson.Book, error) // only for grades, which do not change it

	// Own is a spec that does not come with the program; nil: there is none.
	Own *specfile.Spec
	// OwnRequest has the flags that selected Own, if there were any. The check of the unchanged spec repeats them.
	OwnRequest *load.Request
	// Opening is what the explorer was started with; nil: nothing.
	Opening *Opening
	// Workers and Memory are those of every search; 0: what the engine takes itself.
	Workers int
	Memory  uint64
	// Command words what shows a run of an assessment; it may be nil.
	Command func(set map[string]string, model, property, goal string) string

	mutex   sync.Mutex
	built   []*place // that were asked about lately, the last first
	sources sources
	opened  *openedTrace // set before the first question
}

// New is an engine for what a suite has; version is that of the program.
func New(s *suite.Suite, version string) *Engine {
	joined := *s
	joined.Models = registry.WithFiles(s.Models, s.Specs.Files)
	e := &Engine{suite: &joined, version: version}
	e.catalog = sync.OnceValue(e.readCatalog)
	e.tabs = sync.OnceValues(e.startTabs)
	e.book = sync.OnceValues(func() (*lesson.Book, error) { return lesson.Open(s) })
	if know, err := assess.Read(s); err == nil {
		e.know = know
	}
	return e
}

// lately bounds the places that are kept.
const lately = 6

// Serve answers one question in JSON. Reply is called for each line of the answer, from
// one goroutine at a time: progress, and at the end the answer or an error.
func (e *Engine) Serve(ctx context.Context, question []byte, reply func(line []byte)) {
	say := func(r Reply) {
		line, err := json.Marshal(r)
		if err != nil { // an answer is made of plain values
			line, _ = json.Marshal(Reply{Error: "explore: " + err.Error()})
		}
		reply(line)
	}
	var q Question
	if err := bounded.CheckJSON(question, &q); err != nil {
		say(Reply{Error: "the request is malformed: " + err.Error()})
		return
	}
	if err := json.Unmarshal(question, &q); err != nil {
		say(Reply{Error: fmt.Sprintf("the request is not valid JSON for this version of mc (%v); reload the page", err)})
		return
	}
	answer, err := e.Answer(ctx, q, func(p Progress) { say(Reply{Progress: &p}) })
	if err != nil {
		say(Reply{Error: err.Error()})
		return
	}
	say(Reply{Answer: answer})
}

// Answer answers one question.
func (e *Engine) Answer(ctx context.Context, q Question, progress func(Progress)) (any, error) {
	switch q.Op {
	case AskHome:
		return e.home(), nil
	case AskLesson:
		return e.lesson(q.Lesson)
	case askStart:
		return e.tabs()
	case askTable:
		return e.table()
	case AskGrade:
		return e.grade(ctx, q)
	case askAnswer:
		return e.answerFilm(q)
	case askCoach:
		return e.coach(ctx, q)
	case askRevision:
		return e.revision(), nil
	case AskForm:
		return e.form()
	case AskAssess:
		return e.assess(ctx, q, progress)
	case askRelocate:
		return e.relocate(q)
	}
	p, err := e.at(q.Place)
	if err != nil {
		return nil, err
	}
	switch q.Op {
	case AskPlace:
		return e.setting(ctx, p, q.Brief)
	case askExample:
		return e.example(ctx, p, q, progress)
	case askExplain:
		return e.explain(ctx, p, q)
	case askFix:
		return e.fixOf(ctx, p, q.Steps)
	case AskAt:
		at, err := p.where(q.Steps, q.From, q.Brief)
		if c := e.cycleAt(p, q.Steps); c != nil && err == nil {
			return atCycle{at, c}, nil
		}
		return at, err
	case askPlay, askPlayOut:
		return e.film(p, q, q.Op == askPlayOut)
	case askWatch:
		return p.watch(ctx, q)
	case AskSeek:
		return e.seek(ctx, p, q, progress)
	case AskWorlds:
		return e.worlds(ctx, p, q)
	case AskCheck:
		return e.check(ctx, p, q, progress)
	case AskSave:
		return e.save(ctx, p, q)
	}
	return nil, fmt.Errorf("unknown operation %q; reload the page", q.Op)
}

// at is the place that a question is about, built once.
func (e *Engine) at(asked Place) (*place, error) {
	key, err := json.Marshal(asked)
	if err != nil {
		return nil, err
	}
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.refresh()
	i := slices.IndexFunc(e.built, func(p *place) bool { return p.key == string(key) })
	if i >= 0 {
		found := e.built[i]
		e.built = slices.Insert(slices.Delete(e.built, i, i+1), 0, found)
		return found, nil
	}
	p, err := e.build(asked)
	if err != nil {
		return nil, err
	}
	p.key, p.revision = string(key), e.sources.revision()
	e.built = append([]*place{p}, e.built[:min(len(e.built), lately-1)]...)
	return p, nil
}

// follow takes the course of a place to where a question is; who calls it has the place
// to himself. What cannot be taken is said.
func (p *place) follow(steps []string) (*Halt, error) {
	err := p.session.Follow(steps)
	var stopped *registry.Stopped
	if !errors.As(err, &stopped) {
		return nil, err
	}
	if name := p.sameEvent(stopped.Name); name != "" {
		return p.follow(slices.Concat(steps[:stopped.Step-1], []string{name}, steps[stopped.Step:]))
	}
	halt := &Halt{Step: stopped.Step, Name: stopped.Name}
	for _, r := range p.impossible(p.session.View()) {
		if r.Name == stopped.Name || p.isModule() && strings.HasPrefix(stopped.Name, r.Name+"(") { // The action may have no instance.
			halt.Why = r.Why
		}
	}
	return halt, nil
}

// followAll is follow for a request that needs every step. A step that is not enabled is an error.
func (p *place) followAll(steps []string) error {
	halt, err := p.follow(steps)
	if halt != nil {
		return fmt.Errorf("step %d of the trace (%s) is not enabled; go back to the previous step", halt.Step, halt.Name)
	}
	return err
}

// sameEvent returns the enabled step that differs from the named one only in its outcome, such as
// the winner of an election. It returns "" if there is none.
func (p *place) sameEvent(name string) string {
	outcome := p.entry.Profile(nil).Outcome
	for _, e := range p.session.Enabled() {
		decides := func(r registry.Rule) bool {
			return r.Name == e.Rule && slices.Index(r.Params, outcome) == len(e.Args)-1
		}
		if outcome == "" || len(e.Args) == 0 || !slices.ContainsFunc(p.words.Rules, decides) {
			continue
		}
		if words := strings.Fields(name); len(words) == len(e.Args)+1 && words[0] == e.Rule && slices.Equal(words[1:len(e.Args)], e.Args[:len(e.Args)-1]) {
			return e.Name
		}
	}
	return ""
}
