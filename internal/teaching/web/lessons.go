package web

import (
	"fmt"
	"strings"

	"mc/internal/check/load"
	"mc/internal/check/specfile"
	"mc/internal/teaching/coach"
	"mc/internal/teaching/lesson"
	"mc/model/view/stateview"
)

// lessonPage is the response to [AskLesson].
type lessonPage struct {
	Title     string           `json:"title"`
	About     string           `json:"about"`
	Legend    string           `json:"legend,omitempty"`
	Terms     []lessonTerm     `json:"terms,omitempty"`
	Scenes    []lessonScene    `json:"scenes"`
	Exercises []lessonExercise `json:"exercises,omitempty"`
}

type lessonTerm struct {
	Name     string          `json:"name"`
	Sentence string          `json:"definition"`
	Says     string          `json:"caption,omitempty"`
	Picture  []string        `json:"picture,omitempty"`
	Diagram  *lesson.Diagram `json:"diagram,omitempty"`

	Cluster *stateview.Picture `json:"cluster,omitempty"` // of Diagram
}

type lessonStep struct {
	Number int    `json:"number"`
	Words  string `json:"text"`
	Other  string `json:"other,omitempty"`

	Label      string `json:"label,omitempty"`
	OtherLabel string `json:"other_label,omitempty"`
	Shared     string `json:"shared,omitempty"`
}

type lessonScene struct {
	Title      string           `json:"title"`
	Spec       string           `json:"spec,omitempty"`
	Paragraphs []string         `json:"paragraphs,omitempty"`
	Terms      []lessonTerm     `json:"terms,omitempty"`
	Steps      []lessonStep     `json:"steps,omitempty"`
	Other      string           `json:"other,omitempty"` // the second version of a comparison
	Diagrams   []lesson.Diagram `json:"diagrams,omitempty"`
	Ending     []string         `json:"ending,omitempty"`
	Question   string           `json:"question,omitempty"`
	Answer     string           `json:"answer,omitempty"`
	Closing    bool             `json:"closing,omitempty"` // shown on the summary page
	Page       int              `json:"page,omitempty"`    // in links, if the lesson sets it

	Trace []string `json:"trace,omitempty"` // the actions of the whole trace of Spec
	At    int      `json:"at,omitempty"`    // the step that the diagrams show
	Film  *film    `json:"film,omitempty"`  // the trace up to At
}

type lessonExercise struct {
	Name      string   `json:"name"`
	Title     string   `json:"title"`
	Task      string   `json:"task"`
	Start     string   `json:"start"` // the spec to complete
	Reference []string `json:"reference"`
	Constants *Place   `json:"constants,omitempty"` // the model whose constants the answer changes
	Offers    []string `json:"offers,omitempty"`    // the constants to list; empty means all

	Film   *film    `json:"film,omitempty"`   // the steps of Start, or the counterexample of its constants
	Blanks []string `json:"blanks,omitempty"` // what each blank in Start asks for
	Shown  int      `json:"shown,omitempty"`  // the last step of Film that gives away no blank
	Most   int      `json:"most,omitempty"`   // the limit on steps or changed constants
}

// lessons lists the suite's lessons. An invalid lesson must not hide the specs, so its
// error is reported only when a lesson is opened.
func (e *Engine) lessons() (list []Subject) {
	book, _ := lesson.Open(e.suite)
	for _, l := range book.Lessons {
		list = append(list, Subject{Name: l.Name, Title: l.Title, Keywords: l.About})
	}
	return list
}

// lesson runs the scripts of a lesson. Each request opens its own book, because a book
// is not safe for concurrent use.
func (e *Engine) lesson(name string) (*lessonPage, error) {
	book, err := lesson.Open(e.suite)
	if err != nil {
		return nil, err
	}
	l, ok := book.Find(name)
	if !ok {
		return nil, fmt.Errorf("unknown lesson %q; choose a lesson on the home page", name)
	}
	told, err := book.Tell(l, 0)
	if err != nil {
		return nil, err
	}
	rules, err := coach.Read(e.suite, "")
	if err != nil {
		return nil, err
	}
	var labels map[string]string
	if entry, found := e.suite.Models.Find(rules.Model); found {
		labels = entry.Words().Fields
	}
	page := &lessonPage{Title: l.Title, About: l.About, Legend: l.Legend, Terms: lessonTerms(labels, told.Words)}
	for i := range told.Parts {
		scene := sceneOf(labels, &told.Parts[i])
		if scene.Trace, err = e.traceOf(book, scene.Spec); err != nil {
			return nil, err
		}
		if scene.Film, err = e.sceneFilm(book, l, &told.Parts[i], scene.Trace); err != nil {
			return nil, err
		}
		page.Scenes = append(page.Scenes, scene)
	}
	for i, x := range l.Exercises {
		one := lessonExercise{Name: l.ExerciseName(i + 1), Title: x.Title, Task: x.Task, Reference: x.Reference(), Most: x.Most, Offers: x.Offers,
			Start: fmt.Sprintf("name: %s\n%s\n", l.ExerciseName(i+1), strings.TrimSpace(x.Start))}
		if x.Kind == lesson.Setting {
			one.Constants, err = e.placeOf(one.Start)
		}
		if err == nil {
			err = e.exerciseFilm(l, &x, &one)
		}
		if err == nil && x.Kind == lesson.Setting {
			err = e.settingFilm(l, &one)
		}
		if err != nil {
			return nil, err
		}
		page.Exercises = append(page.Exercises, one)
	}
	return page, nil
}

// traceOf returns the actions of the trace that a lesson shows for a spec, if there is a spec.
func (e *Engine) traceOf(book *lesson.Book, spec string) ([]string, error) {
	if spec == "" {
		return nil, nil
	}
	f, err := book.Run(spec)
	if err != nil {
		return nil, err
	}
	p, err := e.at(Place{Spec: spec})
	if err != nil {
		return nil, err
	}
	return p.course(f)
}

// placeOf returns the model and the constants of an exercise's spec.
func (e *Engine) placeOf(text string) (*Place, error) {
	spec, err := specfile.Parse("exercise.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	if _, err := load.Resolve(e.suite, spec); err != nil {
		return nil, err
	}
	return &Place{Model: spec.Model, Set: spec.Constants(), Without: spec.Without}, nil
}

func sceneOf(labels map[string]string, p *lesson.Part) lessonScene {
	s := lessonScene{Title: p.Title, Spec: p.Run, At: p.Until, Page: p.Page, Paragraphs: p.Paragraphs, Terms: lessonTerms(labels, p.Words), Diagrams: p.Diagrams, Ending: p.Ending}
	s.Closing = p.Closing && p.Run == "" && len(p.Words) == 0 // The summary page shows only text.
	for _, step := range p.Steps {
		s.Steps = append(s.Steps, lessonStep(step))
	}
	if p.Comparison != nil {
		s.Other = p.Comparison.Names[1]
	}
	if p.Predict != nil {
		s.Question, s.Answer = p.Predict.Question, p.Predict.Answer
	}
	return s
}

func lessonTerms(labels map[string]string, words []lesson.Word) (terms []lessonTerm) {
	for _, w := range words {
		term := lessonTerm{Name: w.Name, Sentence: w.Sentence, Says: w.Says, Picture: w.Picture, Diagram: w.Diagram}
		if d := w.Diagram; d != nil {
			painter := stateview.Painter{Labels: labels, Show: map[string]string{}}
			for _, lane := range d.View.Lanes {
				for _, f := range lane.Fields {
					painter.Show[f.Name] = ""
				}
			}
			painter.Next(d.Before, nil)
			term.Cluster = painter.Next(d.View, d.Arrows)
		}
		terms = append(terms, term)
	}
	return terms
}
