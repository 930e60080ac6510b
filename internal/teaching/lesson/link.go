package lesson

// This file reads the answer in the link to an exercise of the explorer.

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mc/internal/base/lazyregexp"
	"mc/internal/check/specfile"
	"mc/model"
)

// lessonQuery matches the fragment of a link within other text. The page escapes punctuation, so
// the fragment ends before a separator of a spreadsheet, or before the punctuation that ends a sentence.
var lessonQuery = lazyregexp.New(`#lesson\?([^\s,;"<>|\]]*[\w%&=+*-])`)

// linkedAnswer returns the exercise file that the explorer shows for the link in a text.
// Only the fragment matters, so the host of the link is never contacted.
func (b *Book) linkedAnswer(text string) (*specfile.Spec, error) {
	match := lessonQuery.FindStringSubmatch(text)
	if match == nil {
		return nil, errors.New("the link does not lead to a lesson; copy the whole link on the page of the exercise")
	}
	values, err := url.ParseQuery(match[1])
	if err != nil {
		return nil, fmt.Errorf("the link is damaged (%v); copy it again", err)
	}
	name := lastValue(values, "lesson")
	l, found := b.Find(name)
	if !found {
		return nil, fmt.Errorf("the link names the unknown lesson %q%s", name, model.Nearest(name, b.Names()))
	}
	n := l.exerciseOnPage(lastValue(values, "page"))
	if n == 0 {
		return nil, fmt.Errorf("the link leads to a page of lesson %s that is not an exercise; copy the link on the page of the exercise", l.Name)
	}
	spec, err := specfile.Parse("answer.yaml", []byte(l.answerText(n, values)))
	if err == nil && spec.Name != l.ExerciseName(n) {
		return nil, fmt.Errorf(`the file in the link does not belong to its exercise; restore the line "name: %s"`, l.ExerciseName(n))
	}
	return spec, err
}

func lastValue(values url.Values, key string) string {
	if all := values[key]; len(all) > 0 {
		return all[len(all)-1]
	}
	return ""
}

// exerciseOnPage returns the number of the exercise on a page of the explorer, or 0.
// The exercises follow the introduction, which is page 0, and the scenes that are numbered in order.
func (l *Lesson) exerciseOnPage(page string) int {
	n, _ := strconv.Atoi(page) // Any other text means the introduction.
	for _, s := range l.Scenes {
		if !s.Closing && s.Page == 0 {
			n--
		}
	}
	if n < 1 || n > len(l.Exercises) {
		return 0
	}
	return n
}

var (
	blankValue   = lazyregexp.New(`\b` + blank + `\b`)
	constantName = lazyregexp.New(`^set\.([\w.-]+)$`)
)

// answerText returns the file of exercise n with the typed text, the constants, the numbers or the steps of a link.
func (l *Lesson) answerText(n int, values url.Values) string {
	e := &l.Exercises[n-1]
	text := fmt.Sprintf("name: %s\n%s\n", l.ExerciseName(n), strings.TrimSpace(e.Start))
	switch typed := lastValue(values, "yaml"); {
	case typed != "":
		return typed
	case e.Kind == Setting:
		for _, key := range slices.Sorted(maps.Keys(values)) {
			if match := constantName.FindStringSubmatch(key); match != nil {
				text = withConstant(text, match[1], cmp.Or(lastValue(values, key), blank))
			}
		}
	case e.Kind == Numbers:
		numbers := values["blank"]
		text = blankValue.ReplaceAllStringFunc(text, func(string) (number string) {
			if len(numbers) > 0 {
				number, numbers = numbers[0], numbers[1:]
			}
			return cmp.Or(number, blank)
		})
	default:
		for _, step := range values["do"] {
			text += fmt.Sprintf("  - do: %q\n", step)
		}
	}
	return text
}

// withConstant sets a constant in a spec whose key "set" is written with braces.
func withConstant(text, name, value string) string {
	present := regexp.MustCompile(`[{,]\s*` + regexp.QuoteMeta(name) + `: ([^,}]*)`)
	if at := present.FindStringSubmatchIndex(text); at != nil {
		return text[:at[2]] + value + text[at[3]:]
	}
	const opening = "\nset: {"
	if before, after, found := strings.Cut(text, opening); found {
		return before + opening + name + ": " + value + ", " + after
	}
	return text + "set: {" + name + ": " + value + "}\n"
}
