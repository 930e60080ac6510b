package web

// This file grades and draws the answer to an exercise.

import (
	"context"
	"fmt"
	"slices"

	"mc/internal/check/specfile"
	"mc/internal/teaching/lesson"
)

// answerIn parses the answer file of a request, which must belong to the exercise that the request names, if any.
func answerIn(q Question) (*specfile.Spec, error) {
	spec, err := specfile.Parse("answer.yaml", []byte(q.Text))
	if err == nil && q.Lesson != "" && spec.Name != q.Lesson {
		return nil, fmt.Errorf(`the file does not belong to this exercise; restore the line "name: %s"`, q.Lesson)
	}
	return spec, err
}

// grade runs the answer to an exercise.
func (e *Engine) grade(ctx context.Context, q Question) (*lesson.Grade, error) {
	book, err := e.book()
	if err != nil {
		return nil, err
	}
	spec, err := answerIn(q)
	if err != nil {
		return nil, err
	}
	grade, err := book.GradeContext(ctx, spec)
	if err == nil && q.Brief && grade.Progress != nil {
		shortenGrade(grade)
	}
	return grade, err
}

// shortenGrade omits the facts that the page shows elsewhere: the explanation of correct steps, and the steps to undo.
func shortenGrade(grade *lesson.Grade) {
	if grade.Right {
		grade.Says[0] = grade.Progress.Text
	} else if i := slices.Index(grade.Says, grade.Progress.Text); i >= 0 {
		grade.Says[i] = withoutUndo(grade.Progress).Text
	}
}

// answerFilm draws the steps of an answer file.
func (e *Engine) answerFilm(q Question) (*film, error) {
	book, err := e.book()
	if err != nil {
		return nil, err
	}
	spec, err := answerIn(q)
	if err != nil {
		return nil, err
	}
	l, n, err := book.Exercise(spec.Name)
	if err != nil {
		return nil, err
	}
	answer := lessonExercise{Title: l.Exercises[n-1].Title, Start: q.Text}
	err = e.exerciseFilm(l, &l.Exercises[n-1], &answer)
	return answer.Film, err
}
